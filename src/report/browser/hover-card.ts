import { render } from 'preact';
import type { Html } from '../html.ts';

const DISTANCE_PX = 14;

/** A few lines beside the pointer, about what it points at. */
export class HoverCard {
  readonly #element = document.createElement('div');

  constructor() {
    this.#element.className = 'hover-card';
    this.#element.role = 'tooltip';
    this.hide();
    document.querySelector('main')?.append(this.#element);
    addEventListener('scroll', () => this.hide());
  }

  show(content: Html, { clientX, clientY }: PointerEvent): void {
    const element = this.#element;
    element.hidden = false;
    render(content, element);
    const { clientWidth, clientHeight } = document.documentElement;
    const { offsetWidth: width, offsetHeight: height } = element;
    const below = clientY + DISTANCE_PX;
    element.style.left = `${Math.max(0, Math.min(clientX + DISTANCE_PX, clientWidth - width - 4))}px`;
    element.style.top = `${below + height <= clientHeight ? below : Math.max(0, clientY - DISTANCE_PX - height)}px`;
  }

  hide(): void {
    this.#element.hidden = true;
  }
}
