const MIN_SPAN_NS = 20_000;

/** The part of the run that the timeline shows. */
export class View {
  fromNs: number;
  toNs: number;
  readonly #endNs: number;
  readonly #listeners: (() => void)[] = [];

  constructor(endNs: number) {
    this.#endNs = endNs;
    this.fromNs = 0;
    this.toNs = endNs;
  }

  get spanNs(): number {
    return this.toNs - this.fromNs;
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Shows this part of the run, moved or shortened if it exceeds the run. */
  show(fromNs: number, toNs: number): void {
    const spanNs = Math.min(this.#endNs, Math.max(MIN_SPAN_NS, toNs - fromNs));
    const middleNs = (fromNs + toNs) / 2;
    this.fromNs = Math.min(Math.max(0, middleNs - spanNs / 2), this.#endNs - spanNs);
    this.toNs = this.fromNs + spanNs;
    for (const listener of this.#listeners) listener();
  }

  showAll(): void {
    this.show(0, this.#endNs);
  }

  /** Makes the visible part `factor` times as long. The time `atNs` stays in its place. */
  zoom(factor: number, atNs: number): void {
    const spanNs = Math.min(this.#endNs, Math.max(MIN_SPAN_NS, this.spanNs * factor));
    const fromNs = atNs - ((atNs - this.fromNs) / this.spanNs) * spanNs;
    this.show(fromNs, fromNs + spanNs);
  }

  pan(byNs: number): void {
    this.show(this.fromNs + byNs, this.toNs + byNs);
  }

  centre(atNs: number): void {
    this.pan(atNs - (this.fromNs + this.toNs) / 2);
  }
}
