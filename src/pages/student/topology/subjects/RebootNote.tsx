import { useShallow } from 'zustand/react/shallow';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { subjectMessages } from './messages';
import { chooseStage, type Stage } from './use-stage';
import './reboot-note.css';

/** Says that the picture is of a copy, what was rebooted in it, and what didn't come back. */
export default function RebootNote({ stage: { reboot, shown } }: { stage: Stage }) {
  const t = useMessages(subjectMessages).reboot;
  const machines = useSession(
    useShallow(({ view }) =>
      Object.values(view.machines)
        .flatMap(({ name, power }) => (power === 'running' || name === reboot?.machine ? name : []))
        .sort(),
    ),
  );
  const copy = shown?.copy ?? 'outdated';
  const losses = shown?.rebooted?.losses ?? [];
  const status = { outdated: t.working, failed: t.failed, current: losses.length > 0 ? t.losses : t.nothing }[copy];
  return (
    <section className="reboot-note" aria-label={t.title} data-copy={copy}>
      <label>
        {t.scope}{' '}
        <select
          value={reboot?.machine ?? ''}
          onChange={({ target }) => chooseStage({ reboot: { machine: target.value || null } })}
        >
          <option value="">{t.guests}</option>
          {machines.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
      <span role="status">{status}</span>
      <ul>
        {losses.map(({ kind, names, machines }) => (
          <li key={`${kind} ${machines}`}>
            <b>{t.kinds[kind]}</b> <code>{names.join(', ')}</code> {machines.length > 0 && `(${machines.join(', ')})`}
          </li>
        ))}
      </ul>
    </section>
  );
}
