import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { StateMark } from '../../shared/ui/StateMark';
import { Explanation } from '../why/Explanation';
import { Glyph } from './Glyph';
import { legendMessages } from './legend-messages';
import { topologyMessages } from './messages';
import { ResourceMark } from './ResourceMark';
import { LINK_GLYPHS } from './room/Links';
import { Person } from './room/Person';
import { StorageLegend } from './storage/facts/StorageLegend';
import './services/services.css';
import './topology-legend.css';

const keysOf = <Key extends string>(record: Record<Key, unknown>) => Object.keys(record) as Key[];

/** Explains every symbol of the topology. */
export default function Legend() {
  const core = useMessages();
  const { topology, resource } = useMessages(topologyMessages);
  const t = useMessages(legendMessages);
  const hasDisks = useSession(({ view }) => view.disks.length + view.storage.mirrors.length > 0);
  const hasBalancer = useSession(({ view }) => view.roles.routers.length + view.roles.proxies.length > 0);
  const section = (title: string, items: readonly (readonly [ReactNode, string])[], isShort = false) => (
    <>
      <h3>{title}</h3>
      <ul className={isShort ? 'legend-items is-short' : 'legend-items'}>
        {items.map(([symbol, text]) => (
          <li key={text}>
            <span className="legend-symbol" aria-hidden="true">
              {symbol}
            </span>
            {text}
          </li>
        ))}
      </ul>
    </>
  );
  // biome-ignore-start lint/correctness/useJsxKeyInIterable: the symbols are values in a table, not siblings
  return (
    <Explanation className="legend" title={topology.legend}>
      {section(t.partitions, [
        [<span className="hull" />, t.quorate],
        [<span className="hull is-blocked" />, t.inquorate],
        [<span className="hull is-split" />, t.splitBrain],
        [<span className="card-dc">DC</span>, topology.dc],
      ])}
      {section(t.mechanism, [
        [<span className="token" />, t.token],
        [
          <span className="votes">
            <i className="is-cast" />
            <i className="is-device is-quorum" />
          </span>,
          t.votes,
        ],
        [<Glyph name="star" />, t.tieBreaker],
        [<Glyph name="cross" />, t.droppedVote],
        [<span className="legend-timer" />, t.timer],
        [<span className="step-number">1</span>, t.step],
        [<span className="card-tag tone-belief" />, t.belief],
      ])}
      {section(
        t.machines,
        keysOf(core.state).map((state) => [<StateMark state={state} />, core.state[state]]),
        true,
      )}
      {section(
        resource.title,
        keysOf(resource.state).map((state) => [<ResourceMark state={state} />, resource.state[state]]),
        true,
      )}
      {section(t.network, [
        ...keysOf(LINK_GLYPHS).map(
          (state) =>
            [
              <span className={`link-handle link-${state}`}>
                <Glyph name={LINK_GLYPHS[state]} />
              </span>,
              t.link[state],
            ] as const,
        ),
        ...keysOf(t.plug).map((state) => [<span className={`plug plug-${state}`} />, t.plug[state]] as const),
        [
          <span className="network-cut">
            <Glyph name="cross" />
          </span>,
          t.networkCut,
        ],
        [<Glyph name="power" />, t.power],
      ])}
      {section(t.services, [
        [<Person />, t.client],
        [<Person className="is-doubtful" />, t.doubtfulClient],
        [<Person className="is-only-pinged" />, t.pingedClient],
        [<Glyph name="bolt" />, t.fence],
        [<Glyph name="envelope" />, t.message],
        [<Glyph name="reset" />, t.reset],
        [<Glyph name="screen" />, t.guest],
        [<Glyph name="frost" />, t.frozen],
        [<Glyph name="burst" />, t.crashed],
        [<Glyph name="disk" />, t.disk],
        ['≠', t.copies],
        [<span className="card-tag tone-plain" />, t.order],
        [<Glyph name="ticket" />, t.ticket],
        [<span className="card-tag tone-planned" />, t.planned],
        [<span className="chip-more">+2</span>, t.more],
      ])}
      <p>{t.keys}</p>
      {hasBalancer &&
        section(t.balancing, [
          [<span className="legend-priority" />, t.priority],
          [<span className="legend-advert">→</span>, t.advert],
          ...keysOf(t.server).map(
            (state) => [<span className="server-chip" data-state={state} />, t.server[state]] as const,
          ),
          [<span className="legend-forward">→</span>, t.forward],
        ])}
      {hasDisks && <StorageLegend />}
    </Explanation>
  );
  // biome-ignore-end lint/correctness/useJsxKeyInIterable: end of the table
}
