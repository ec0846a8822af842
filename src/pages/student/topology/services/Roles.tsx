import { useMessages } from '../../../messages';
import { columnOf, type Row } from '../arrange';
import { classes, useDrawing } from '../drawing';
import { arrowFrom, between, Rail } from '../Rail';
import { serviceMessages } from './messages';
import { roleGroupsOf } from './role-groups';
import './services.css';

/** One rail per replicated database, guest or VRRP instance, with each machine's role and an arrow from the one it follows. */
export default function Roles({ row }: { row: Row }) {
  const t = useMessages(serviceMessages);
  return roleGroupsOf(useDrawing().view, t).map(({ key, name, tone, text, members }) => {
    const placed = members
      .map((member) => ({ ...member, at: columnOf(row, member.machine), from: columnOf(row, member.source ?? null) }))
      .filter(({ at }) => at >= 0)
      .sort((a, b) => a.at - b.at);
    if (placed.length === 0) return null;
    const flows = placed.flatMap(({ at, from }) => (from < 0 ? [] : between(from, at)));
    const lines = placed.slice(1).map(({ at }, index) => {
      const span = between(placed[index]?.at ?? at, at);
      return {
        ...span,
        className: flows.some(({ from, to }) => from <= span.from && to >= span.to) ? '' : 'is-broken',
      };
    });
    const caption = (
      <>
        {name} · <strong>{text}</strong>
      </>
    );
    return (
      <Rail key={key} row={row} className={`is-roles tone-${tone}`} caption={caption} lines={lines}>
        {(_, column) =>
          placed
            .filter(({ at }) => at === column)
            .map(({ machine, role, detail, loss, state, from }) => (
              <span
                key={`${role} ${detail}`}
                className={classes('rail-tag replica', `is-${state}`, from >= 0 && arrowFrom(from, column))}
                data-role={machine}
              >
                <strong>{role}</strong>{' '}
                {loss ? (
                  <b className="replica-loss" title={detail}>
                    {loss}
                  </b>
                ) : (
                  <span>{detail}</span>
                )}
              </span>
            ))
        }
      </Rail>
    );
  });
}
