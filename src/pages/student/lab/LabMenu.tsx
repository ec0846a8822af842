import type { LabSummary } from '../../../engine/ports';
import { useMessages, useTranslate } from '../../messages';
import { act, report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { MenuButton } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { isImported } from './arrival';
import { labMessages } from './messages';

function choose(what: 'zip' | 'folder'): void {
  const input = document.createElement('input');
  input.type = 'file';
  if (what === 'zip') input.accept = '.zip,application/zip';
  else input.webkitdirectory = true;
  input.onchange = () => import('./foreign').then(({ openChosen }) => openChosen([...(input.files ?? [])]), report);
  input.click();
}

/** The open lab's title, and behind it all labs: the course's, then those that were handed out. */
export function LabMenu() {
  const words = useMessages().lab;
  const own = useMessages(labMessages);
  const translate = useTranslate();
  const open = useSession((session) => session.view.lab?.id);
  const labs = useSession((session) => session.view.labs);
  const marks = useSession((session) => session.view.marks);

  /** Labs of one title are told apart by their fingerprints. */
  const titleOf = ({ id, title }: LabSummary) => {
    const hasNamesake = labs.some((other) => other.id !== id && translate(other.title) === translate(title));
    return (
      translate(title).slice(0, 120) + (isImported(id) && hasNamesake ? ` (${id.split('@')[1]?.slice(0, 6)})` : '')
    );
  };
  const itemOf = (lab: LabSummary): MenuItem => {
    const mark = marks[lab.id];
    return {
      label: titleOf(lab),
      checked: lab.id === open,
      ...(mark && { note: mark.done ? `✓ ${words.doneMark}` : words.progress(mark.met, mark.of) }),
      act: () => act.openLab(lab.id),
    };
  };
  const items = (): MenuItem[] => {
    const foreign: MenuItem[] = [
      ...labs.filter(({ id }) => isImported(id)).map(itemOf),
      { label: own.openZip, act: () => choose('zip') },
      { label: own.openFolder, act: () => choose('folder') },
    ];
    if (open && isImported(open))
      foreign.push({ label: own.remove, act: () => void engine().ask('lab.remove', { lab: open }).catch(report) });
    return [
      ...labs.filter(({ id }) => !isImported(id)).map(itemOf),
      ...foreign.map((item, at) => (at === 0 ? { ...item, heading: own.foreign } : item)),
    ];
  };
  const summary = labs.find(({ id }) => id === open);
  const title = summary ? titleOf(summary) : words.choose;
  return (
    <MenuButton label={title} className="lab-title" title={words.choose} items={items}>
      <span className="lab-title-text">{title}</span>
      <span aria-hidden="true" className="lab-title-arrow">
        ▾
      </span>
    </MenuButton>
  );
}
