import { visible } from '../../../../checker/history/visible.ts';

export const STRAY_ERROR_FIX = "Handle it there, as in: socket.on('error', () => {})";

/**
 * A socket error without a listener ends the whole process. Before that happens, this prints that
 * the user's client is the likely cause.
 *
 * @returns a function that stops this
 */
export function explainStrayErrors(client: string): () => void {
  const explain = (error: unknown) => {
    if (!isFromSocket(error) || process.hasUncaughtExceptionCaptureCallback()) return;
    const text = `${client} probably let the following error escape. ${STRAY_ERROR_FIX}`;
    process.stderr.write(`${visible(text)}\n`);
  };
  process.on('uncaughtExceptionMonitor', explain);
  return () => void process.off('uncaughtExceptionMonitor', explain);
}

export function isFromSocket(error: unknown): boolean {
  return typeof error === 'object' && error !== null && 'syscall' in error;
}
