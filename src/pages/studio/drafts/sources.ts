import { bytesOf, contentOf, filesOf, type LabFiles } from '../../../lab/format/files';
import { unpackLink } from '../../../lab/format/pack';
import { getMessages } from '../../messages';
import { studioMessages } from '../messages';
import { complain, say } from '../notices';
import { bench, stopRecording } from '../world';
import { blankLab } from './blank';
import { beginDraft, change, openDraft, show, useDraft } from './draft';
import { fromKillercoda } from './killercoda';
import { shelf } from './shelf';

/** Makes a draft of a lab's files, or of a Killercoda scenario's; or says why not. */
export async function bringIn(coming: LabFiles | Promise<LabFiles>): Promise<void> {
  try {
    const files = await coming;
    const isLab = 'lab.yaml' in files;
    if (!isLab && !('index.json' in files)) return complain(getMessages(studioMessages).noLab);
    await stopRecording();
    await beginDraft(isLab ? files : fromKillercoda(files));
    if (!isLab) say(getMessages(studioMessages).converted);
  } catch (error) {
    complain(error);
  }
}

/** Asks for files; never settles when none are chosen. */
export function choose(
  kind: Partial<Pick<HTMLInputElement, 'accept' | 'multiple' | 'webkitdirectory'>>,
): Promise<File[]> {
  return new Promise((resolve) => {
    const input = Object.assign(document.createElement('input'), { type: 'file' }, kind);
    input.onchange = () => resolve([...(input.files ?? [])]);
    input.click();
  });
}

export const fromLink = async (link: string): Promise<LabFiles> => unpackLink(link.trim());

const START = 'start.json.gz';

async function fromWorld(whose: 'student' | 'bench'): Promise<LabFiles> {
  const world = await bench.pack(whose);
  if (!world) throw new Error(getMessages(studioMessages).noCluster);
  return { ...blankLab(START, world.machines), [START]: contentOf(START, world.bytes) };
}

export const fromStudentsPage = () => fromWorld('student');
export const fromBench = () => fromWorld('bench');

/** Adds pictures and files to hand out. Throws LabError, and adds none, when the lab would be too big with them. */
export async function attach(chosen: readonly File[]): Promise<void> {
  const { files } = useDraft.getState();
  const wanted = chosen.filter(({ name }) => !files[name] || confirm(getMessages(studioMessages).replace(name)));
  const entries = new Map(Object.entries(files).map(([name, content]) => [name, bytesOf(content)]));
  for (const file of wanted) entries.set(file.name, new Uint8Array(await file.arrayBuffer()));
  const all = filesOf([...entries]);
  change(Object.fromEntries(wanted.map(({ name }) => [name, all[name] ?? null])));
  if (wanted[0]) show({ file: wanted[0].name });
}

/** `#draft=KEY`, or a lab's link. */
export async function followAddress(): Promise<void> {
  const address = new URLSearchParams(location.hash.slice(1));
  if (address.has('labzip')) return bringIn(fromLink(location.hash));
  const key = address.get('draft');
  if (key === null) return;
  const draft = await shelf.find(key).catch(() => undefined);
  if (!draft) return complain(getMessages(studioMessages).noSuchDraft);
  await stopRecording();
  await openDraft(draft);
}
