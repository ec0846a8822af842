import { textAt } from '../../../authoring/lab-yaml';
import { entryOf } from '../../../kernel/records';
import { bytesOf, filesOf, type LabFiles } from '../../../lab/format/files';
import { unpackLink } from '../../../lab/format/pack';
import { getMessages } from '../../messages';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import { reopenedSteps } from '../scenario/reopened-steps';
import { beginDraft, beginScenario, openDraft, showFile, updateFiles, useDraft } from './draft';
import { draftStore } from './draft-store';
import { asExercise, sourceOf } from './exercise';
import { fromKillercoda } from './killercoda';

/** Opens a lab, an exercise or a Killercoda scenario as a new draft, or shows why it can't. */
export async function importDraft(source: LabFiles | Promise<LabFiles>): Promise<void> {
  try {
    const files = await source;
    if (!('lab.yaml' in files)) {
      if ('index.json' in files) return await beginDraft(fromKillercoda(files), {});

      const exercise = asExercise(files);
      if (!exercise) return showErrorNotice(getMessages(studioMessages).noLab);
      return await beginDraft(exercise.files, {}, exercise.name);
    }
    if (textAt(files['lab.yaml'], 'edition') === 'student')
      return showErrorNotice(getMessages(studioMessages).isStudentEdition);

    const steps = reopenedSteps(files);
    await (steps ? beginScenario(steps, files) : beginDraft(files, sourceOf(files)));
  } catch (error) {
    showErrorNotice(error);
  }
}

export const fromLink = async (link: string): Promise<LabFiles> => unpackLink(link.trim());

/** Adds images or handouts to the draft. Throws LabError and adds nothing if the lab would exceed the limits. */
export async function attach(chosen: readonly File[]): Promise<void> {
  const { files } = useDraft.getState();
  const wanted = chosen.filter(
    ({ name }) => !entryOf(files, name) || confirm(getMessages(studioMessages).replace(name)),
  );
  const entries = new Map(Object.entries(files).map(([name, content]) => [name, bytesOf(content)]));
  for (const file of wanted) entries.set(file.name, new Uint8Array(await file.arrayBuffer()));
  const all = filesOf([...entries]);
  updateFiles(Object.fromEntries(wanted.map(({ name }) => [name, entryOf(all, name) ?? null])));
  if (wanted[0]) showFile({ file: wanted[0].name });
}

/** Opens the draft (`#draft=KEY`) or the lab link in the URL. */
export async function openFromUrl(): Promise<void> {
  const address = new URLSearchParams(location.hash.slice(1));
  if (address.has('labzip')) return importDraft(fromLink(location.hash));
  const key = address.get('draft');
  if (key === null) return;
  const draft = await draftStore.find(key).catch(() => undefined);
  if (!draft) return showErrorNotice(getMessages(studioMessages).noSuchDraft);
  await openDraft(draft);
}
