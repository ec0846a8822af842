import { ClassError } from '../../../classroom/live/protocol';
import { server } from '../live/connection';

/** The server's sittings, as entries for a backup. Null if it doesn't answer. */
export async function examArchive(): Promise<[string, string][] | null> {
  try {
    return await server.examArchive();
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
    return null;
  }
}
