import { type ReactNode, useState } from 'react';
import type { FaultRequest } from '../../../engine/protocol';
import { presetMessages } from '../../../faults/messages';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { clusterNetwork } from '../../shared/state/cluster';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { FloatingPanel, type Position } from './FloatingPanel';
import { faultTarget } from './fault-text';
import { type FaultMessages, faultMessages } from './messages';

const DAY_MS = 86_400_000;
const DAEMONS = ['corosync', 'pacemakerd', 'pacemaker-controld'] as const;
/** Matches agents whose resources run as a process that can be killed. */
const PROCESS_AGENTS = /^(systemd|service):|:(apache|nginx)$/;

/** Lists the faults that can be injected and the active ones, each with a repair button. */
export default function FaultPanel({ at, close }: { at: Position; close: () => void }) {
  const t = useMessages(faultMessages);
  const asking = usePredictions((predictions) => predictions.asking);
  return (
    <FloatingPanel title={t.title} at={at} close={close}>
      <label>
        <input type="checkbox" checked={asking} onChange={() => usePredictions.setState({ asking: !asking })} />
        {t.askFirst}
      </label>
      <FaultControls t={t} />
      {/* Below the buttons, so that they don't move under the pointer when the list grows. */}
      <ActiveFaults t={t} />
    </FloatingPanel>
  );
}

/** Shown beside a failed exam: faults that were already active when it started. */
export function FaultsBeforeExam() {
  const t = useMessages(faultMessages);
  return <ActiveFaults t={t} title={t.before} />;
}

function ActiveFaults({ t, title = t.broken }: { t: FaultMessages; title?: string }) {
  const repairs = useSession((session) => session.view.repairs);
  if (repairs.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul className="fault-list">
        {repairs.map((repair) => (
          <li key={JSON.stringify(repair)}>
            <span>{faultTarget(repair, t)}</span>
            <button type="button" className="quiet-button" onClick={() => act.fault(repair)}>
              {t.repair}
            </button>
          </li>
        ))}
      </ul>
      <button type="button" className="button" onClick={() => act.fault({ kind: 'heal' })}>
        {t.clearAll}
      </button>
    </section>
  );
}

function FaultControls({ t }: { t: FaultMessages }) {
  const language = useSettings((settings) => settings.language);
  const view = useSession((session) => session.view);
  const names = Object.values(view.machines).flatMap(({ kind, name }) => (kind === 'guest' ? name : []));
  const [chosen, choose] = useState<string | null>(null);
  const [other, chooseOther] = useState('');
  const machine = chosen !== null && names.includes(chosen) ? chosen : (names[0] ?? '');
  const [chosenNetwork, chooseNetwork] = useState('');
  const network = chosenNetwork in view.networks ? chosenNetwork : (clusterNetwork(view) ?? undefined);
  const [refused, setRefused] = useState(false);
  const inject = async (fault: FaultRequest) => setRefused((await act.fault(fault)) === 'refused');
  const servers = Object.values(view.resources).filter(
    ({ kind, agent, places }) =>
      kind === 'primitive' && PROCESS_AGENTS.test(agent ?? '') && places.some((place) => place.machine === machine),
  );
  const link = {
    kind: 'link',
    network,
    from: machine,
    ...(other !== '' && other !== machine && { to: other }),
  } as const;
  const buttons = <Kind extends string>(options: readonly (readonly [Kind, FaultRequest])[]) =>
    options.map(([label, fault]) => (
      <button type="button" key={label} onClick={() => inject(fault)}>
        {label}
      </button>
    ));
  return (
    <>
      <p className="fault-machine">
        <label>
          {t.on}{' '}
          <select value={machine} onChange={(event) => choose(event.target.value)}>
            {names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      </p>
      <Group title={t.presets}>
        {Object.entries(presetMessages).map(([preset, text]) => (
          <button
            type="button"
            key={preset}
            title={text[language].what}
            onClick={() =>
              inject({
                kind: 'preset',
                preset: preset as keyof typeof presetMessages,
                ...(preset === 'random' ? { seed: Math.floor(Date.now() / DAY_MS) } : { machine }),
              })
            }
          >
            {text[language].name}
          </button>
        ))}
      </Group>
      <Group title={t.groups.power}>
        {buttons([
          [t.off, { kind: 'power', machine, action: 'off' }],
          [t.crash, { kind: 'power', machine, action: 'crash' }],
          [t.freeze, { kind: 'power', machine, action: 'freeze' }],
        ])}
      </Group>
      <Group title={t.groups.processes}>
        {buttons([
          ...DAEMONS.map((name) => [t.kill(name), { kind: 'process', machine, name, action: 'kill' }] as const),
          [t.stop('corosync'), { kind: 'process', machine, name: 'corosync', action: 'stop' }],
        ])}
        {buttons(servers.map(({ id }) => [t.kill(id), { kind: 'process', machine, resource: id, action: 'kill' }]))}
      </Group>
      <Group
        title={t.groups.link}
        choice={
          <>
            <select aria-label={t.groups.link} value={network} onChange={(event) => chooseNetwork(event.target.value)}>
              {Object.keys(view.networks).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>{' '}
            <label>
              {t.towards}{' '}
              <select value={other} onChange={(event) => chooseOther(event.target.value)}>
                <option value="">{t.others}</option>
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
        {buttons([
          [t.cut, { ...link, cut: true }],
          [t.oneWay, { ...link, cut: true, oneWay: true }],
          [t.loss, { ...link, loss: 30 }],
          [t.delay, { ...link, delay: 300 }],
          [t.flap, { ...link, flap: { down: 4, up: 10 } }],
        ])}
      </Group>
      <Group title={t.groups.disk}>
        {buttons([
          [t.fill, { kind: 'disk', machine, action: 'fill' }],
          [t.slow, { kind: 'disk', machine, action: 'slow' }],
        ])}
      </Group>
      <Group title={t.groups.fence}>
        {buttons([
          [t.fails, { kind: 'fence', machine, state: 'fails' }],
          [t.hangs, { kind: 'fence', machine, state: 'hangs' }],
        ])}
      </Group>
      {refused && (
        <p className="fault-danger" role="alert">
          {t.refused}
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
