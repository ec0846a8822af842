import { MistakeError } from '../../text/mistake';

/** The result of an experiment, or `fallback` if its lines run without end, or a fault has become impossible. */
export async function experiment<Result, Fallback>(
  fallback: Fallback,
  work: () => Promise<Result>,
): Promise<Result | Fallback> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return fallback;
  }
}
