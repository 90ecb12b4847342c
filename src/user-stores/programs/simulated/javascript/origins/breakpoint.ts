import type * as Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { replaceProperties } from '../shared-objects.ts';
import { BUNDLE_NAME } from '../source-map.ts';
import type { BreakpointOrder, BundlePosition } from './tracing.ts';

/** The global function that the condition of the breakpoint calls. */
const CONDITION = '__splitbrainHit';
/** How far above a call its statement may begin. */
const MAX_STATEMENT_LINES = 40;

/**
 * Counts how often a program reaches a statement, with a conditional breakpoint of V8. One replay
 * learns the count at which the program sends a message, and the next one stops at that count. So
 * the user's own function is on top of the stack, and has not called its helpers yet.
 */
export class Breakpoint {
  hits = 0;
  readonly #order: BreakpointOrder;
  // Some builds of Node have no inspector, and only this class needs it.
  readonly #inspector: typeof Inspector = createRequire(import.meta.url)('node:inspector');
  readonly #session = new this.#inspector.Session();
  #scriptId = '';
  #thrownHits: number | null = null;

  /** If the order is to pause, this blocks until a debugger has attached. */
  constructor(order: BreakpointOrder, clock: { readonly nowNs: number }) {
    this.#order = order;
    const session = this.#session;
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => {
      if (params.url === BUNDLE_NAME) this.#scriptId = params.scriptId;
    });
    session.on('Debugger.paused', ({ params }) => this.#onPaused(params));
    session.post('Debugger.enable');
    const { pause, throwsAfterNs = Number.POSITIVE_INFINITY } = order;
    // V8 asks the condition again if the statement throws, and hides the exception if it is false.
    // So near an exception it is always true, and `#onPaused` counts.
    const condition = () => clock.nowNs >= throwsAfterNs || ++this.hits === pause?.hits;
    replaceProperties(globalThis, { [CONDITION]: condition });
    const location = this.#findStatement(order.position);
    session.post('Debugger.setBreakpoint', { location, condition: `${CONDITION}()` });
    if (pause !== undefined) this.#inspector.open(pause.port, '127.0.0.1', true);
  }

  /** A rejection ends a program later, when other calls may have passed the statement. */
  get hitsAtException(): number {
    return this.#thrownHits ?? this.hits;
  }

  remove(): void {
    this.#session.disconnect();
    if (this.#order.pause !== undefined) this.#inspector.close();
  }

  #onPaused({ callFrames, hitBreakpoints = [] }: Inspector.Debugger.PausedEventDataType): void {
    const { pause, position } = this.#order;
    if (pause !== undefined) {
      // With our session, the program would stay paused after the user's debugger has left.
      if (this.hits >= pause.hits) this.#session.disconnect();
      return;
    }
    const top = callFrames.find(({ location }) => location.scriptId === this.#scriptId);
    if (hitBreakpoints.length > 0) {
      this.hits += 1;
      this.#session.post('Debugger.setPauseOnExceptions', { state: 'all' });
    } else if (top?.location.lineNumber === position.line) this.#thrownHits = this.hits;
    this.#session.post('Debugger.resume');
  }

  /** The start of the statement around a call, so that the user can step into its arguments. */
  #findStatement({ line, column }: BundlePosition): Inspector.Debugger.Location {
    const scriptId = this.#scriptId;
    const call = { scriptId, lineNumber: line, columnNumber: column };
    const start = { scriptId, lineNumber: Math.max(0, line - MAX_STATEMENT_LINES) };
    const findEnd = (from: Inspector.Debugger.Location) => {
      const end = this.#listLocations({ start: from, restrictToFunction: true }).at(-1);
      return `${end?.lineNumber}:${end?.columnNumber}`;
    };
    // Those of calls have a type. They may be in a branch that was not taken.
    const found = this.#listLocations({ start, end: { ...call, columnNumber: column + 1 } })
      .filter(
        (location) =>
          location.type === undefined ||
          (location.lineNumber === line && location.columnNumber === column),
      )
      .filter((location) => findEnd(location) === findEnd(call));
    const statement = found.findLast(
      (location) => location.type === undefined && location.lineNumber === line,
    );
    return statement ?? found.at(-1) ?? call;
  }

  /** A session in the same thread answers at once. */
  #listLocations(
    range: Inspector.Debugger.GetPossibleBreakpointsParameterType,
  ): readonly Inspector.Debugger.BreakLocation[] {
    let locations: readonly Inspector.Debugger.BreakLocation[] = [];
    this.#session.post('Debugger.getPossibleBreakpoints', range, (_, result) => {
      locations = result?.locations ?? [];
    });
    return locations;
  }
}
