import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { MachineView } from '../../../engine/views/view';
import type { Outcome } from '../../../programs/network/browser/page';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { browserMessages } from './messages';
import { PageFrame } from './PageFrame';
import { isShowable } from './render';
import { go, step, stop, useTab } from './tab';
import './browser.css';

const ICONS = {
  back: 'M13 8H3m4-4L3 8l4 4',
  forward: 'M3 8h10M9 4l4 4-4 4',
  reload: 'M13 9a5 5 0 1 1-1-4l1 1m0-3.5v3.5H9.5',
  stop: 'M4 4l8 8m0-8l-8 8',
};

/** A guest outside the cluster makes the best client: nobody is going to pull its plug. */
function bystander(machines: readonly MachineView[]): string {
  const running = machines.filter(({ power }) => power === 'running');
  return (running.findLast(({ kind, cluster }) => kind === 'guest' && !cluster) ?? running.at(-1))?.name ?? '';
}

/** What a machine of the lab gets at an address. */
export default function BrowserPanel() {
  const words = useMessages(browserMessages);
  const { machine: chosen, address, history, at, loading, outcome, shown } = useTab();
  const names = useSession(useShallow(({ view }) => Object.keys(view.machines)));
  const usual = useSession(({ view }) => bystander(Object.values(view.machines)));
  const paused = useSession(({ view }) => view.clock.speed === 0);
  const machine = chosen !== null && names.includes(chosen) ? chosen : usual;
  return (
    <section className="browser" aria-label={words.title}>
      <form
        className="browser-bar"
        onSubmit={(event) => {
          event.preventDefault();
          if (address.trim() !== '') void go({ machine, url: address });
        }}
      >
        <Tool name="back" disabled={at < 1} use={() => step(machine, -1)} />
        <Tool name="forward" disabled={at === history.length - 1} use={() => step(machine, 1)} />
        <Tool
          name={loading ? 'stop' : 'reload'}
          disabled={!loading && at < 0}
          use={loading ? stop : () => step(machine, 0)}
        />
        <select
          aria-label={words.machine}
          title={words.machine}
          value={machine}
          onChange={({ target }) => {
            useTab.setState({ machine: target.value });
            step(target.value, 0);
          }}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <input
          aria-label={words.address}
          placeholder="http://"
          inputMode="url"
          autoCapitalize="off"
          spellCheck={false}
          value={address}
          onChange={({ target }) => useTab.setState({ address: target.value })}
        />
      </form>
      {outcome ? (
        <Shown key={`${shown} ${machine}`} machine={machine} outcome={outcome} />
      ) : (
        <Start machine={machine} />
      )}
      <output className="browser-status" data-loading={loading !== null}>
        {loading && (paused ? words.paused : words.loading)}
        {!loading && outcome && ('trouble' in outcome ? words.troubles[outcome.trouble][0] : words.answered(outcome))}
      </output>
    </section>
  );
}

function Tool({ name, disabled, use }: { name: keyof typeof ICONS; disabled: boolean; use: () => void }) {
  const label = useMessages(browserMessages)[name];
  return (
    <button type="button" className="bar-button" aria-label={label} title={label} disabled={disabled} onClick={use}>
      <svg className="icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d={ICONS[name]} />
      </svg>
    </button>
  );
}

function Notice({ words: [title, text], children }: { words: readonly string[]; children?: ReactNode }) {
  return (
    <div className="browser-notice">
      <h2>{title}</h2>
      <p>{text}</p>
      {children}
    </div>
  );
}

/** Before the first page: the addresses that this lab has. */
function Start({ machine }: { machine: string }) {
  const urls = useSession(
    useShallow(({ view }) => [
      ...new Set(Object.values(view.resources).flatMap(({ address }) => (address ? `http://${address}/` : []))),
      ...Object.values(view.machines)
        .flatMap(({ cluster, hostname }) => (cluster ? `https://${hostname}:2224/` : []))
        .slice(0, 1),
    ]),
  );
  return (
    <Notice words={useMessages(browserMessages).start}>
      {urls.map((url) => (
        <button type="button" key={url} onClick={() => void go({ machine, url })}>
          {url}
        </button>
      ))}
    </Notice>
  );
}

function Shown({ machine, outcome }: { machine: string; outcome: Outcome }) {
  const words = useMessages(browserMessages);
  const { url } = outcome;
  if ('trouble' in outcome) {
    const trust = outcome.trouble === 'self-signed';
    return (
      <Notice words={words.troubles[outcome.trouble]}>
        <code>
          {machine} → {url}
        </code>
        <button type="button" onClick={() => void go({ machine, url, trust }, useTab.getState().at)}>
          {trust ? words.trust : words.again}
        </button>
      </Notice>
    );
  }
  if (outcome.body === '' && outcome.status >= 400) return <Notice words={[`HTTP ${outcome.status}`, words.blank]} />;
  if (!isShowable(outcome)) return <Notice words={[outcome.type, words.download]} />;
  return <PageFrame page={outcome} title={words.page} follow={(to) => void go({ machine, ...to })} />;
}
