import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Outcome } from '../../../programs/network/browser/page';
import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { browserMessages } from './messages';
import { PageFrame } from './PageFrame';
import { isShowable } from './render';
import { goInHistory, navigate, stopLoading, useTab } from './tab';
import './browser.css';

const ICONS = {
  back: 'M13 8H3m4-4L3 8l4 4',
  forward: 'M3 8h10M9 4l4 4-4 4',
  reload: 'M13 9a5 5 0 1 1-1-4l1 1m0-3.5v3.5H9.5',
  stop: 'M4 4l8 8m0-8l-8 8',
};

/** Picks the machine to browse from. A guest outside the cluster is preferred, because it will not be fenced. */
function defaultClient(machines: readonly MachineView[]): string {
  const running = machines.filter(({ power }) => power === 'running');
  return (running.findLast(({ kind, cluster }) => kind === 'guest' && !cluster) ?? running.at(-1))?.name ?? '';
}

/** A web browser that loads pages through the simulated network of a chosen machine. */
export default function BrowserPanel() {
  const t = useMessages(browserMessages);
  const { machine: chosen, address, history, index, loading, outcome, loadCount } = useTab();
  const names = useSession(useShallow(({ view }) => Object.keys(view.machines)));
  const fallback = useSession(({ view }) => defaultClient(Object.values(view.machines)));
  const paused = useSession(({ view }) => view.clock.speed === 0);
  const machine = chosen !== null && names.includes(chosen) ? chosen : fallback;
  return (
    <section className="browser" aria-label={t.title}>
      <form
        className="browser-bar"
        onSubmit={(event) => {
          event.preventDefault();
          if (address.trim() !== '') void navigate({ machine, url: address });
        }}
      >
        <ToolbarButton name="back" disabled={index < 1} onClick={() => goInHistory(machine, -1)} />
        <ToolbarButton name="forward" disabled={index === history.length - 1} onClick={() => goInHistory(machine, 1)} />
        <ToolbarButton
          name={loading ? 'stop' : 'reload'}
          disabled={!loading && index < 0}
          onClick={loading ? stopLoading : () => goInHistory(machine, 0)}
        />
        <select
          aria-label={t.machine}
          title={t.machine}
          value={machine}
          onChange={({ target }) => {
            useTab.setState({ machine: target.value });
            goInHistory(target.value, 0);
          }}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <input
          aria-label={t.address}
          placeholder="http://"
          inputMode="url"
          autoCapitalize="off"
          spellCheck={false}
          value={address}
          onChange={({ target }) => useTab.setState({ address: target.value })}
        />
      </form>
      {outcome ? (
        <LoadResult key={`${loadCount} ${machine}`} machine={machine} outcome={outcome} />
      ) : (
        <StartPage machine={machine} />
      )}
      <output className="browser-status" data-loading={loading !== null}>
        {loading && (paused ? t.paused : t.loading)}
        {!loading && outcome && ('trouble' in outcome ? t.troubles[outcome.trouble][0] : t.answered(outcome))}
      </output>
    </section>
  );
}

function ToolbarButton({
  name,
  disabled,
  onClick,
}: {
  name: keyof typeof ICONS;
  disabled: boolean;
  onClick: () => void;
}) {
  const label = useMessages(browserMessages)[name];
  return (
    <button type="button" className="bar-button" aria-label={label} title={label} disabled={disabled} onClick={onClick}>
      <svg className="icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d={ICONS[name]} />
      </svg>
    </button>
  );
}

function Notice({ lines: [title, text], children }: { lines: readonly string[]; children?: ReactNode }) {
  return (
    <div className="browser-notice">
      <h2>{title}</h2>
      <p>{text}</p>
      {children}
    </div>
  );
}

/** The start page, which lists the lab's virtual IPs and the pcsd web UI. */
function StartPage({ machine }: { machine: string }) {
  const urls = useSession(
    useShallow(({ view }) => [
      ...new Set(Object.values(view.resources).flatMap(({ address }) => (address ? `http://${address}/` : []))),
      ...Object.values(view.machines)
        .flatMap(({ cluster, hostname }) => (cluster ? `https://${hostname}:2224/` : []))
        .slice(0, 1),
    ]),
  );
  return (
    <Notice lines={useMessages(browserMessages).start}>
      {urls.map((url) => (
        <button type="button" key={url} onClick={() => void navigate({ machine, url })}>
          {url}
        </button>
      ))}
    </Notice>
  );
}

function LoadResult({ machine, outcome }: { machine: string; outcome: Outcome }) {
  const t = useMessages(browserMessages);
  const { url } = outcome;
  if ('trouble' in outcome) {
    const trust = outcome.trouble === 'self-signed';
    return (
      <Notice lines={t.troubles[outcome.trouble]}>
        <code>
          {machine} → {url}
        </code>
        <button type="button" onClick={() => void navigate({ machine, url, trust }, useTab.getState().index)}>
          {trust ? t.trust : t.again}
        </button>
      </Notice>
    );
  }
  if (outcome.body === '' && outcome.status >= 400) return <Notice lines={[`HTTP ${outcome.status}`, t.blank]} />;
  if (!isShowable(outcome)) return <Notice lines={[outcome.type, t.download]} />;
  return <PageFrame page={outcome} title={t.page} follow={(to) => void navigate({ machine, ...to })} />;
}
