/** Reads from a node's last words whether a faulty disk or a slow machine can explain its exit. */

/** What the system calls a failed disk. It counts anywhere at the end of a log. */
export const DISK_ERROR =
  /\b(EIO|EROFS|ENOSPC)\b|input\/output error|\bi\/?o[ _]?(error|exception)|read-only file system|no space left/i;

/** How stores say in their own words that they could not use their disk. */
export const DISK_TROUBLE =
  /disk|\bi\/o\b|f(data)?sync|\b(sync|flush|persist|sav[ei]|writ[ei]|append|commit|stor[ei])\w* (\w+ ){0,3}(fail|error)|(fail\w*|error|unable|cannot|can't|could ?n[o']t)\W+(\w+ ){0,2}(sync|flush|persist|sav[ei]|writ[ei]|append|stor[ei])/i;

/** A node has given up after it had waited for something. */
export const TIMEOUT =
  /time[d -]*outs?\b|TimeoutE|ETIMEDOUT|deadline|\bstall|\bstuck\b|\bslow\b|too long|watchdog|unresponsive|not respond|no response/i;

/** The errors with which the runtime of a language ends a program that has a mistake. */
export const RUNTIME_ERROR =
  /runtime error:|nil (pointer|map)|null ?(pointer|reference)|out[ _]?of[ _]?(range|bounds)|\b(Type|Reference|Range|Index|Key|Attribute|Name|UnboundLocal|ZeroDivision)Error\b|ClassCastException|interface conversion|`None` value|divi(de|sion) by zero/i;

/** What C, C++, Rust and handlers of signals print when a program calls `abort`. */
export const ABORT =
  /\bSIGABRT\b|\bsignal:? 6\b|Assertion .* failed\.$|terminate called|panicked at/;
