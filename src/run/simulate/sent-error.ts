/** An error loses its class when it is sent from a thread, but the class decides the exit code. */
import { HarnessError, ProgramError, UsageError } from '../../base/errors.ts';

/** A subclass comes before its base class. */
const CLASSES = [ProgramError, UsageError, HarnessError];

/** Turns one of our errors into plain data. Any other value stays as it is. */
export function packError(error: unknown): unknown {
  const classIndex = CLASSES.findIndex((errorClass) => error instanceof errorClass);
  return classIndex < 0 ? error : { classIndex, message: (error as Error).message };
}

/** Undoes `packError`. */
export function unpackError(sent: unknown): unknown {
  const { classIndex, message } = Object(sent);
  const ErrorClass = CLASSES[classIndex];
  return ErrorClass === undefined ? sent : new ErrorClass(message);
}
