import type { Html } from '../../html.ts';
import type { View, ViewState } from '../view.ts';
import { AXIS_PX, drawAxis } from './axis.ts';
import { drawClients } from './clients.ts';
import { round, SvgPicture } from './drawing.ts';
import { wrap } from './labels.ts';
import { drawMessages } from './messages.ts';
import { drawNodes } from './nodes.ts';
import { connectSteps, drawSteps } from './steps.ts';
import { drawValues } from './values.ts';

/** Draws the picture of a page: clients, the values of a key, and nodes, on one clock. */
export function drawPicture(view: View, state: ViewState, widthPx: number): Html {
  const drawing = new SvgPicture(view, state, widthPx);
  drawing.y = AXIS_PX;
  const rowsY = state.rows === 'steps' ? drawSteps(drawing) : [];
  if (state.rows === 'clients') drawClients(drawing);
  drawValues(drawing);
  const lanesY = drawNodes(drawing);
  drawMessages(drawing, lanesY);
  connectSteps(drawing, rowsY, lanesY);
  drawing.y += 2;
  drawAxis(drawing);
  if (state.isInspecting && drawing.isVisible(state.atNs)) {
    drawing.path('cursor', 'now', `M${round(drawing.x(state.atNs))} ${AXIS_PX - 4}V${drawing.y}`);
  }
  const { left, right } = drawing.plot;
  for (const line of wrap(drawing.hints.join(' · '), right - left)) {
    drawing.text(line, left, drawing.y + 8, 'muted');
    drawing.y += 16;
  }
  return drawing.finish(
    'What happened over time. The event list shows the same information as text.',
  );
}
