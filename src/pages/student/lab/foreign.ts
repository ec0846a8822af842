import type { LabFiles } from '../../../lab/format/files';
import { unpackLink } from '../../../lab/format/pack';
import { LabError } from '../../../lab/format/problem';
import { chosenFiles, entryFiles } from '../../shared/files/dropped-files';
import { fetchLab } from '../../shared/files/fetch-lab';
import { report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { clearAddress, useArrival } from './arrival';

/** The ways by which a foreign lab comes into the page. */

async function open(read: () => LabFiles | Promise<LabFiles>, student?: string): Promise<void> {
  useSession.setState({ exam: null, preparing: true });
  useArrival.setState({ isOpening: true, problems: [] });
  try {
    const { problems } = await engine().ask('lab.add', { files: await read(), student });
    useArrival.setState({ problems });
  } catch (error) {
    if (error instanceof LabError) useArrival.setState({ problems: error.problems });
    else report(error);
  } finally {
    useSession.setState({ preparing: false });
    useArrival.setState({ isOpening: false });
  }
}

export const openChosen = (files: readonly File[]): Promise<void> => open(() => chosenFiles(files));

export const openDropped = (entries: readonly (FileSystemEntry | File | null)[]): Promise<void> =>
  open(() => entryFiles(entries));

/** `#labzip=` holds a lab; `#laburl=` names one, and stays in the address, so that a reload fetches what is there then. */
export async function openAddress(address: URLSearchParams): Promise<void> {
  const [path, student] = [address.get('laburl'), address.get('student') ?? undefined];
  await open(() => (path === null ? unpackLink(address.toString()) : fetchLab(path)), student);
  if (path === null) clearAddress();
}
