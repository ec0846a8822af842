import type { LabSummary } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { sittingOf } from '../../../lab/format/sitting-key';
import type { Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { chooseFiles } from '../../shared/files/choose-file';
import { act, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { MenuButton, underHeading } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { isReplaced, useMarks } from '../classroom/grades';
import { navigate, PAGES } from '../pages';
import { isImported } from './import-state';
import { challengeItem } from './Mode';
import { labMessages } from './messages';

function pickLab(source: 'zip' | 'folder'): void {
  void chooseFiles(source === 'zip' ? { accept: '.zip,application/zip' } : { webkitdirectory: true }).then((files) =>
    import('./import-lab').then(({ openChosen }) => openChosen(files), showError),
  );
}

interface Props {
  readonly courseTitle?: Translated;
  /** Of the course that the open lab is a part of. */
  readonly editions?: readonly MenuItem[];
}

/** The open lab's title, which opens a menu: the catalogue, the mode, unfinished labs and imported ones. */
export function LabMenu({ courseTitle, editions = [] }: Props) {
  const t = useMessages().lab;
  const panelText = useMessages(labMessages);
  const translate = useTranslate();
  const open = useSession((session) => session.view.lab?.id);
  const marks = useMarks();
  const labs = useSession((session) => session.view.labs).filter(
    ({ id, part }) => !part && (id === open || !(isReplaced(marks, id) || sittingOf(id))),
  );

  const nameOf = ({ id, title }: LabSummary) =>
    translate(title).slice(0, 120) + (entryOf(marks, id)?.isEarlier ? ` (${panelText.earlierVersion})` : '');
  /** Imported labs with the same name are distinguished by their fingerprints. */
  const titleOf = (lab: LabSummary) => {
    const isAmbiguous =
      !sittingOf(lab.id) && labs.some((other) => other.id !== lab.id && nameOf(other) === nameOf(lab));
    return nameOf(lab) + (isImported(lab.id) && isAmbiguous ? ` (${lab.id.split('@')[1]?.slice(0, 6)})` : '');
  };
  const itemOf = (lab: LabSummary): MenuItem => {
    const mark = entryOf(marks, lab.id);
    return {
      label: titleOf(lab),
      checked: lab.id === open,
      ...(mark?.done && { note: `✓ ${t.doneMark}` }),
      run: () => act.openLab(lab.id),
    };
  };
  const items = (): MenuItem[] => {
    const imported: MenuItem[] = [
      ...labs.filter(({ id }) => isImported(id)).map(itemOf),
      { label: panelText.openZip, run: () => pickLab('zip') },
      { label: panelText.openFolder, run: () => pickLab('folder') },
    ];
    if (open && isImported(open) && !sittingOf(open))
      imported.push({
        label: panelText.remove,
        run: () => void engine().ask('lab.remove', { lab: open }).catch(showError),
      });
    const unfinished = labs.filter(({ id }) => !isImported(id) && (id === open || entryOf(marks, id)?.done === false));
    const { lab } = useSession.getState().view;
    const { typingHelp = false, set } = useSettings.getState();
    const help: MenuItem[] = [
      ...(lab?.hasChallenge ? [challengeItem(lab)] : []),
      { label: panelText.typingHelp, checked: typingHelp, run: () => set({ typingHelp: !typingHelp }) },
    ];
    return [
      { label: translate(PAGES.catalogue.title), run: () => navigate('#catalogue') },
      ...editions,
      ...underHeading(panelText.help, help),
      ...underHeading(t.started, unfinished.map(itemOf)),
      ...underHeading(panelText.imported, imported),
    ];
  };
  const summary = labs.find(({ id }) => id === open);
  const title = summary ? titleOf(summary) : courseTitle ? translate(courseTitle) : t.choose;
  return (
    <MenuButton label={title} className="lab-title" title={t.choose} items={items}>
      <span className="lab-title-text">{title}</span>
      <span aria-hidden="true" className="lab-title-arrow">
        ▾
      </span>
    </MenuButton>
  );
}
