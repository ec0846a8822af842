import { type ReactNode, useState } from 'react';
import type { FaultRequest } from '../../../engine/protocol';
import { dangerWords, presetWords } from '../../../faults/words';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { clusterNetwork } from '../../shared/state/cluster';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { faultTarget } from './fault-text';
import { type FaultMessages, faultMessages } from './messages';
import { Sheet, type SheetPlace } from './Sheet';

const DAY_MS = 86_400_000;
const DAEMONS = ['corosync', 'pacemakerd', 'pacemaker-controld'] as const;
/** Agents whose resources are processes. */
const SERVERS = /^(systemd|service):|:(apache|nginx)$/;

/** Everything that can be broken, what is broken now, and how to mend it. */
export default function FaultBench({ at, close }: { at: SheetPlace; close: () => void }) {
  const words = useMessages(faultMessages);
  const asking = usePredictions((predictions) => predictions.asking);
  return (
    <Sheet title={words.title} at={at} close={close}>
      <label>
        <input type="checkbox" checked={asking} onChange={() => usePredictions.setState({ asking: !asking })} />
        {words.askFirst}
      </label>
      <ByHand words={words} />
      {/* Below the buttons, which would else move away under the pointer. */}
      <Broken words={words} />
    </Sheet>
  );
}

/** What a cluster exists to prevent, said while it is so. */
export function Dangers() {
  const language = useSettings((settings) => settings.language);
  const dangers = useSession((session) => session.view.dangers);
  return dangers.map((danger) => (
    <p className="fault-danger" role="alert" key={`${danger.kind} ${danger.what}`}>
      <strong>{dangerWords[danger.kind][language].name}</strong> {danger.kind === 'two-partitions' ? '' : danger.what} (
      {danger.machines.join(', ')}). {dangerWords[danger.kind][language].what}
    </p>
  ));
}

/** Beside an exam that was failed: what was broken before it began. No lab wants that. */
export function BrokenBefore() {
  const words = useMessages(faultMessages);
  return <Broken words={words} title={words.before} />;
}

function Broken({ words, title = words.broken }: { words: FaultMessages; title?: string }) {
  const repairs = useSession((session) => session.view.repairs);
  if (repairs.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul className="fault-list">
        {repairs.map((repair) => (
          <li key={JSON.stringify(repair)}>
            <span>{faultTarget(repair, words)}</span>
            <button type="button" className="quiet-button" onClick={() => act.fault(repair)}>
              {words.mend}
            </button>
          </li>
        ))}
      </ul>
      <button type="button" className="button" onClick={() => act.fault({ kind: 'heal' })}>
        {words.mendAll}
      </button>
    </section>
  );
}

function ByHand({ words }: { words: FaultMessages }) {
  const language = useSettings((settings) => settings.language);
  const view = useSession((session) => session.view);
  const names = Object.values(view.machines).flatMap(({ kind, name }) => (kind === 'guest' ? name : []));
  const [chosen, choose] = useState<string | null>(null);
  const [other, chooseOther] = useState('');
  const machine = chosen !== null && names.includes(chosen) ? chosen : (names[0] ?? '');
  const [chosenNetwork, chooseNetwork] = useState('');
  const network = chosenNetwork in view.networks ? chosenNetwork : (clusterNetwork(view) ?? undefined);
  const [refused, setRefused] = useState(false);
  const make = async (fault: FaultRequest) => setRefused((await act.fault(fault)) === 'refused');
  const servers = Object.values(view.resources).filter(
    ({ kind, agent, places }) =>
      kind === 'primitive' && SERVERS.test(agent ?? '') && places.some((place) => place.machine === machine),
  );
  const link = {
    kind: 'link',
    network,
    from: machine,
    ...(other !== '' && other !== machine && { to: other }),
  } as const;
  const items = <Kind extends string>(options: readonly (readonly [Kind, FaultRequest])[]) =>
    options.map(([label, fault]) => (
      <button type="button" key={label} onClick={() => make(fault)}>
        {label}
      </button>
    ));
  return (
    <>
      <p className="fault-machine">
        <label>
          {words.on}{' '}
          <select value={machine} onChange={(event) => choose(event.target.value)}>
            {names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      </p>
      <Group title={words.presets}>
        {Object.entries(presetWords).map(([preset, text]) => (
          <button
            type="button"
            key={preset}
            title={text[language].what}
            onClick={() =>
              make({
                kind: 'preset',
                preset: preset as keyof typeof presetWords,
                ...(preset === 'random' ? { seed: Math.floor(Date.now() / DAY_MS) } : { machine }),
              })
            }
          >
            {text[language].name}
          </button>
        ))}
      </Group>
      <Group title={words.groups.power}>
        {items([
          [words.off, { kind: 'power', machine, action: 'off' }],
          [words.crash, { kind: 'power', machine, action: 'crash' }],
          [words.freeze, { kind: 'power', machine, action: 'freeze' }],
        ])}
      </Group>
      <Group title={words.groups.processes}>
        {items([
          ...DAEMONS.map((name) => [words.kill(name), { kind: 'process', machine, name, action: 'kill' }] as const),
          [words.stop('corosync'), { kind: 'process', machine, name: 'corosync', action: 'stop' }],
        ])}
        {items(servers.map(({ id }) => [words.kill(id), { kind: 'process', machine, resource: id, action: 'kill' }]))}
      </Group>
      <Group
        title={words.groups.link}
        choice={
          <>
            <select
              aria-label={words.groups.link}
              value={network}
              onChange={(event) => chooseNetwork(event.target.value)}
            >
              {Object.keys(view.networks).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>{' '}
            <label>
              {words.towards}{' '}
              <select value={other} onChange={(event) => chooseOther(event.target.value)}>
                <option value="">{words.others}</option>
                {names
                  .filter((name) => name !== machine)
                  .map((name) => (
                    <option key={name}>{name}</option>
                  ))}
              </select>
            </label>
          </>
        }
      >
        {items([
          [words.cut, { ...link, cut: true }],
          [words.oneWay, { ...link, cut: true, oneWay: true }],
          [words.loss, { ...link, loss: 30 }],
          [words.delay, { ...link, delay: 300 }],
          [words.flap, { ...link, flap: { down: 4, up: 10 } }],
        ])}
      </Group>
      <Group title={words.groups.disk}>
        {items([
          [words.fill, { kind: 'disk', machine, action: 'fill' }],
          [words.slow, { kind: 'disk', machine, action: 'slow' }],
        ])}
      </Group>
      <Group title={words.groups.fence}>
        {items([
          [words.fails, { kind: 'fence', machine, state: 'fails' }],
          [words.hangs, { kind: 'fence', machine, state: 'hangs' }],
        ])}
      </Group>
      {refused && (
        <p className="fault-danger" role="alert">
          {words.refused}
        </p>
      )}
    </>
  );
}

function Group({ title, choice, children }: { title: string; choice?: ReactNode; children: ReactNode }) {
  return (
    <section aria-label={title}>
      <h3>
        {title} {choice}
      </h3>
      <div className="fault-choices">{children}</div>
    </section>
  );
}
