import { useMessages } from '../../../messages';
import { columnOf, type Row } from '../arrange';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { arrowFrom, between, Rail } from '../Rail';
import { serviceMessages } from './messages';
import { replicationOf, volumeNames } from './service-text';
import './services.css';

/** One rail per DRBD volume, with each machine's role and disk state, and an arrow in the direction of replication. */
export default function Replication({ row }: { row: Row }) {
  const t = useMessages(serviceMessages);
  const { view } = useDrawing();
  return volumeNames(view).map((volume) => {
    const { copies, tone, text, source } = replicationOf(view, volume, t);
    const copyOn = (name: string) => copies.find(({ machine }) => machine === name);
    const hosts = row.columns.flatMap(({ machine: { name, roles, drbd }, site }, at) => {
      const isPeer =
        roles?.includes('drbd') &&
        !drbd?.length &&
        copies.some((copy) => (view.machines[copy.machine]?.site ?? '') === site);
      return copyOn(name) || isPeer ? at : [];
    });
    if (hosts.length === 0) return null;
    const isConnected = (at: number) => (copyOn(row.columns[at]?.machine.name ?? '')?.peers.length ?? 0) > 0;
    const lines = hosts.slice(1).map((to, index) => {
      const from = hosts[index] ?? to;
      return { ...between(from, to), className: isConnected(from) && isConnected(to) ? '' : 'is-broken' };
    });
    const caption = (
      <>
        DRBD {volume} · <strong>{text}</strong>
      </>
    );
    return (
      <Rail key={volume} row={row} className={`is-drbd tone-${tone}`} caption={caption} lines={lines}>
        {({ machine: { name } }, at) => {
          const copy = copyOn(name);
          if (!copy) return hosts.includes(at) && <span className="rail-tag is-absent">{t.drbd.down}</span>;
          const receives = source !== null && copy.peers.includes(source) && columnOf(row, source) >= 0;
          return (
            <span
              className={classes(
                'rail-tag replica',
                `is-${copy.role.toLowerCase()}`,
                receives && arrowFrom(columnOf(row, source), at),
              )}
              data-replica={name}
            >
              <strong>
                <Glyph name="disk" /> {copy.role}
              </strong>{' '}
              <span className={copy.disk === 'UpToDate' ? '' : 'is-stale'}>{copy.disk}</span>
              {copy.sync && <progress max={100} value={copy.sync.percent} aria-label={text} />}
            </span>
          );
        }}
      </Rail>
    );
  });
}
