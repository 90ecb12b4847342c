/**
 * An explanation is a list of parts until it is printed. So a page can choose its headline and its
 * operations without reading the sentence.
 */
import type { Operation } from '../history/operation.ts';
import type { Model, Violation } from './model.ts';

/** Some words of an explanation. */
interface Part {
  readonly text: string;
  /** A headline has the claim, and the proof follows it. Only the whole sentence has the asides. */
  readonly role: 'claim' | 'proof' | 'aside';
  /** The operations that these words name or count. */
  readonly operations?: readonly Operation[];
}

export type Phrase = readonly Part[];
export type Words = Phrase | string | number | null;

/** The tag of a template whose values may be phrases. Plain text is part of the claim. */
export function phrase(texts: TemplateStringsArray, ...values: readonly Words[]): Phrase {
  return texts.flatMap((text, at) => [...toPhrase(text), ...toPhrase(values[at] ?? '')]);
}

export function toPhrase(words: Words): Phrase {
  if (typeof words === 'object') return words ?? [];
  return words === '' ? [] : [{ text: String(words), role: 'claim' }];
}

export function joinPhrases(all: readonly Words[], separator: string): Phrase {
  return all.flatMap((words, at) => phrase`${at === 0 ? '' : separator}${words}`);
}

/** Words that stand for these operations, so that a page shows them. */
export function mention(text: string, operations: readonly Operation[]): Phrase {
  return [{ text, role: 'claim', operations }];
}

/** Words that a page can do without, because its picture has them. */
export function aside(words: Words): Phrase {
  return toPhrase(words).map((part) => ({ ...part, role: 'aside' }));
}

/**
 * Words that a page shows as a sentence of their own, below the claim.
 *
 * @param joint what comes before them in the whole sentence, such as `: `
 */
export function asProof(joint: string, words: Words): Phrase {
  const toProof = (part: Part): Part => (part.role === 'claim' ? { ...part, role: 'proof' } : part);
  return [...aside(joint), ...toPhrase(words).map(toProof)];
}

/** The whole sentence. */
export function printPhrase(parts: Phrase): string {
  return parts.map(({ text }) => text).join('');
}

/** The claim or the proof alone. */
export function printRole(parts: Phrase, role: 'claim' | 'proof'): string {
  const beforeGap = (at: number) => (parts[at + 1]?.role ?? role) !== role;
  return parts
    .map((part, at) => (part.role !== role ? '' : beforeGap(at) ? part.text.trimEnd() : part.text))
    .join('');
}

export function listNamed(parts: Phrase): readonly Operation[] {
  return parts.flatMap(({ operations = [] }) => operations);
}

type Explainer = (violation: Violation) => Phrase | null;

const explainers = new WeakMap<object, Explainer>();

/** Makes the public `explain` of a model, which returns plain text. */
export function explainWith(explainer: Explainer): NonNullable<Model['explain']> {
  const explain = (violation: Violation) => {
    const parts = explainer(violation);
    return parts && printPhrase(parts);
  };
  explainers.set(explain, explainer);
  return explain;
}

/** What a model says about a violation. Nobody knows which part of a user's text is its claim. */
export function askModel(model: Pick<Model, 'explain'>, violation: Violation): Phrase | null {
  const explainer = model.explain && explainers.get(model.explain);
  if (explainer !== undefined) return explainer(violation);
  const text = model.explain?.(violation) ?? null;
  return text === null ? null : asProof('', text);
}
