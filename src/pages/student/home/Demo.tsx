import { useEffect, useMemo, useRef, useState } from 'react';
import type { CostsView } from '../../../views/orders/order-view';
import { useMessages } from '../../messages';
import { BoltIcon, UndoIcon } from '../../shared/ui/icons';
import type { TopologyActions } from '../topology/actions';
import { StageClock } from '../topology/mechanism/StageClock';
import { Topology } from '../topology/Topology';
import { DemoEngine, LOADING } from './demo-engine';
import { demoMessages } from './demo-messages';
import { SCENARIOS, type ScenarioId } from './demo-scenarios';
import { Losses } from './Losses';
import { NarrationList } from './NarrationList';
import { narrate } from './narration';
import { StartingPoint } from './StartingPoint';
import './home-demo.css';

/** The demo's state follows the clock about once a second. */
const REPORT_MS = 1400;
const FIRST: ScenarioId = 'split-brain';
/** A repeated cut waits for this many orders, so that the intact cluster is seen first. */
const ORDERS_BEFORE_CUT = 2;

/** A running cluster that one click breaks, and the story of what follows. */
export function Demo() {
  const t = useMessages(demoMessages);
  const engine = useRef<DemoEngine>(null);
  const [{ view, events, isReady, error }, setState] = useState(LOADING);
  const [scenario, setScenario] = useState<ScenarioId>(FIRST);
  const [earlierLoss, setEarlierLoss] = useState<CostsView>();
  const [isCutDue, setCutDue] = useState(false);
  const card = useRef<HTMLElement>(null);
  const steps = useMemo(() => narrate(events), [events]);

  const [actions] = useState<TopologyActions>({
    toggleLink({ network, from, to, repairs }) {
      const cut = { kind: 'link', network, from, to, cut: true } as const;
      for (const fault of repairs.length > 0 ? repairs : [cut]) engine.current?.inject(fault);
    },
  });

  useEffect(() => {
    const demo = new DemoEngine();
    engine.current = demo;
    demo.state.subscribe(setState);
    demo.load(SCENARIOS[FIRST].stage);
    return () => demo.stop();
  }, []);

  const costs = isReady ? view.orders?.costs : undefined;
  const loss = scenario === 'split-brain' && costs?.lost ? costs : undefined;
  const fencedCosts = steps.some(({ kind }) => kind === 'fenced') ? costs : undefined;
  const unfencedCosts = scenario === 'fencing' ? earlierLoss : loss;

  const cutsNow = isCutDue && (costs?.confirmed ?? 0) >= ORDERS_BEFORE_CUT;
  useEffect(() => {
    if (!cutsNow) return;
    setCutDue(false);
    engine.current?.inject(SCENARIOS.fencing.fault);
  }, [cutsNow]);

  const load = (id: ScenarioId, { repeatsCut = false } = {}) => {
    if (loss) setEarlierLoss(loss);
    setCutDue(repeatsCut);
    setScenario(id);
    engine.current?.load(SCENARIOS[id].stage);
  };
  const resets = steps.length > 0 && !loss;
  const isWaiting = !isReady || isCutDue;
  const press = () => {
    if (loss) load('fencing', { repeatsCut: true });
    else if (resets) load(scenario);
    else if (!isWaiting) engine.current?.inject(SCENARIOS[scenario].fault);
    // On a phone the narration begins below the edge of the screen.
    card.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <section className="demo" ref={card} aria-label={t.title}>
      <header className="demo-head">
        <h2>{t.title}</h2>
        <fieldset className="site-switch" aria-label={t.scenario}>
          {(Object.keys(SCENARIOS) as ScenarioId[]).map((id) => (
            <button type="button" key={id} aria-pressed={id === scenario} onClick={() => load(id)}>
              {t.scenarios[id].name}
            </button>
          ))}
        </fieldset>
      </header>
      <div className="demo-prompt">
        {(loss || fencedCosts) && <Losses unfenced={unfencedCosts} fenced={fencedCosts} />}
        <p>
          {!loss && !fencedCosts && t.scenarios[scenario].text}{' '}
          <a href={`#course=${SCENARIOS[scenario].chapter}`}>{t.learn}</a>
        </p>
        {/* One button for all actions, so that it keeps the keyboard focus. */}
        <button
          type="button"
          className={`button ${resets ? '' : 'demo-break'}`}
          aria-disabled={isWaiting}
          onClick={press}
        >
          {resets ? <UndoIcon /> : <BoltIcon />}
          {resets ? t.reset : loss ? t.again : t.scenarios[scenario].action}
        </button>
      </div>
      <div className="demo-stage">
        {error !== null ? (
          <p className="demo-note" role="alert" title={error}>
            {t.failed}
          </p>
        ) : view.world === '' ? (
          <p className="demo-note" role="status">
            <span className="spinner" /> {t.loading}
          </p>
        ) : (
          <StageClock
            now={view.clock.now}
            until={view.clock.now + REPORT_MS}
            rate={view.clock.speed}
            isIdle={view.mechanism.waits.length === 0}
          >
            <Topology view={view} actions={actions} narration />
          </StageClock>
        )}
      </div>
      <NarrationList steps={steps}>
        <StartingPoint view={view} />
      </NarrationList>
    </section>
  );
}
