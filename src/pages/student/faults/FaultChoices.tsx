import {
  createContext,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
  use,
  useEffect,
  useId,
  useState,
} from 'react';
import type { FaultRequest } from '../../../engine/protocol';
import type { PresetName } from '../../../faults/fault';
import { presetMessages } from '../../../faults/messages';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { clusterNetwork } from '../../shared/state/cluster';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { useDrawnView } from '../topology/use-drawn-view';
import { allowedKinds, isAllowed } from './allowed-moves';
import { faultMessages } from './messages';

const DAY_MS = 86_400_000;
const DAEMONS = ['corosync', 'pacemakerd', 'pacemaker-controld'] as const;
/** Matches agents whose resources run as a process that can be killed. */
const PROCESS_AGENTS = /^(systemd|service):|:(apache|nginx)$/;

type Choice = readonly [text: readonly [name: string, what: string], fault: FaultRequest];

/** Takes the sentence of the button that is pointed at or has the focus. */
const Preview = createContext<Dispatch<SetStateAction<string>>>(() => undefined);

const useAllowedKinds = () => useSession(({ view }) => allowedKinds(view));

interface Props {
  readonly hasCluster: boolean;
  /** Of two nodes, a link fault at first hits only the link between them, and spares their clients. */
  readonly startsWithPeer?: boolean;
}

/** Every fault that the chosen machine can suffer, or that a puzzle allows, each with a sentence about what it does. */
export function FaultChoices({ hasCluster, startsWithPeer }: Props) {
  const t = useMessages(faultMessages);
  const language = useSettings((settings) => settings.language);
  const view = useDrawnView();
  const allowed = useAllowedKinds();
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');
  const names = guests.map(({ name }) => name);
  const nodes = guests.filter(({ site }) => site);
  const [chosen, choose] = useState('');
  const [chosenOther, chooseOther] = useState<string>();
  const [chosenNetwork, chooseNetwork] = useState('');
  const [preview, setPreview] = useState('');
  const target = guests.find(({ name }) => name === chosen) ?? nodes[0] ?? guests[0];
  if (!target) return null;
  const machine = target.name;
  const peers = names.filter((name) => name !== machine);
  const partners = nodes.filter(({ name, site }) => name !== machine && site === target.site);
  const other = chosenOther ?? ((startsWithPeer && partners.length === 1 && partners[0]?.name) || '');
  const network = Object.hasOwn(view.networks, chosenNetwork) ? chosenNetwork : (clusterNetwork(view) ?? undefined);
  const link = { kind: 'link', network, from: machine, ...(peers.includes(other) && { to: other }) } as const;
  const servers = Object.values(view.resources).filter(
    ({ kind, agent, places }) =>
      kind === 'primitive' && PROCESS_AGENTS.test(agent ?? '') && places.some((place) => place.machine === machine),
  );
  const presets = (Object.keys(presetMessages) as PresetName[]).map((preset): Choice => {
    const { name, what } = presetMessages[preset][language];
    return [
      [name, what],
      { kind: 'preset', preset, ...(preset === 'random' ? { seed: Math.floor(Date.now() / DAY_MS) } : { machine }) },
    ];
  });
  const restarts: Choice[] = [
    [t.reset, { kind: 'power', machine, action: 'reset' }],
    [t.reboot, { kind: 'power', machine, action: 'reboot' }],
  ];
  const processes = [
    ...servers.map(
      ({ id }): Choice => [
        [t.kill(id), t.killed.server],
        { kind: 'process', machine, resource: id.replace(/@.*/, ''), action: 'kill' },
      ],
    ),
    ...DAEMONS.map(
      (name): Choice => [[t.kill(name), t.killed[name]], { kind: 'process', machine, name, action: 'kill' }],
    ),
    [[t.stop('corosync'), t.stopped], { kind: 'process', machine, name: 'corosync', action: 'stop' }] satisfies Choice,
  ];
  return (
    <Preview value={setPreview}>
      <div className="fault-machine">
        <label>
          {t.on}{' '}
          <select value={machine} onChange={(event) => choose(event.target.value)}>
            {(allowed && nodes.length > 0 ? nodes : guests).map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
        <p className="fault-preview" aria-hidden="true">
          {preview}
        </p>
      </div>
      {allowed && <p className="fault-rules">{t.onlyAllowed}</p>}
      <Group
        title={t.groups.power}
        choices={[
          target.power === 'off'
            ? [t.powerOn, { kind: 'power', machine, action: 'on' }]
            : [t.off, { kind: 'power', machine, action: 'off' }],
          [t.crash, { kind: 'power', machine, action: 'crash' }],
          [t.freeze, { kind: 'power', machine, action: 'freeze' }],
          ...(allowed ? restarts : []),
        ]}
      />
      {hasCluster && <Group title={t.groups.presets} choices={presets} />}
      <Group
        title={t.groups.link}
        choices={[
          [t.cut, { ...link, cut: true }],
          [t.oneWay, { ...link, cut: true, oneWay: true }],
          [t.loss, { ...link, loss: 30 }],
          [t.delay, { ...link, delay: 300 }],
          [t.flap, { ...link, flap: { down: 4, up: 10 } }],
        ]}
      >
        <select aria-label={t.groups.link} value={network} onChange={(event) => chooseNetwork(event.target.value)}>
          {Object.keys(view.networks).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <label>
          {t.towards}{' '}
          <select value={link.to ?? ''} onChange={(event) => chooseOther(event.target.value)}>
            <option value="">{t.others}</option>
            {peers.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      </Group>
      {hasCluster && <Group title={t.groups.processes} choices={processes} />}
      <Group
        title={t.groups.disk}
        choices={[
          [t.fill, { kind: 'disk', machine, action: 'fill' }],
          [t.slow, { kind: 'disk', machine, action: 'slow' }],
        ]}
      />
      <Group
        title={t.groups.fence}
        choices={[
          [t.fails, { kind: 'fence', machine, state: 'fails' }],
          [t.hangs, { kind: 'fence', machine, state: 'hangs' }],
        ]}
      />
    </Preview>
  );
}

/** Cut the power and Power on are one button, which keeps the focus. */
const keyOf = (fault: FaultRequest): string =>
  JSON.stringify(fault.kind === 'power' && fault.action === 'on' ? { ...fault, action: 'off' } : fault);

function Group({ title, choices, children }: { title: string; choices: readonly Choice[]; children?: ReactNode }) {
  const allowed = useAllowedKinds();
  const shown = choices.filter(([, fault]) => !allowed || isAllowed(fault, allowed));
  if (shown.length === 0) return null;
  return (
    <section className="fault-group" aria-label={title}>
      <h3>{title}</h3>
      <div className="fault-choices">
        {children}
        {shown.map((choice) => (
          <ChoiceButton key={keyOf(choice[1])} choice={choice} />
        ))}
      </div>
    </section>
  );
}

function ChoiceButton({ choice: [[name, what], fault] }: { choice: Choice }) {
  const t = useMessages(faultMessages);
  const id = useId();
  const preview = use(Preview);
  const [isRefused, setRefused] = useState(false);
  const [isPreviewed, setPreviewed] = useState(false);

  // A press can change the button, or remove it, without any event of the pointer.
  useEffect(() => {
    if (!isPreviewed) return;
    preview(what);
    return () => preview((shown) => (shown === what ? '' : shown));
  }, [isPreviewed, what, preview]);

  return (
    <div className="fault-choice">
      <button
        type="button"
        aria-describedby={id}
        onPointerEnter={() => setPreviewed(true)}
        onPointerLeave={() => setPreviewed(false)}
        onFocus={() => setPreviewed(true)}
        onBlur={() => setPreviewed(false)}
        onClick={async () => setRefused((await act.fault(fault)) === 'refused')}
      >
        {name}
      </button>
      <span id={id}>{what}</span>
      {isRefused && (
        <p className="is-bad" role="alert">
          {t.refused}
        </p>
      )}
    </div>
  );
}
