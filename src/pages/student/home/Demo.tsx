import { useEffect, useMemo, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { BoltIcon, UndoIcon } from '../../shared/ui/icons';
import { PlayerTopology } from '../course/PlayerTopology';
import { DemoEngine, LOADING } from './demo-engine';
import { demoMessages } from './demo-messages';
import { SCENARIOS, type ScenarioId } from './demo-scenarios';
import { Narration } from './Narration';
import { narrate } from './narration';
import './demo.css';

const FIRST: ScenarioId = 'failover';

/** A running cluster that one click breaks, and the story of what follows. */
export function Demo() {
  const t = useMessages(demoMessages);
  const engine = useRef<DemoEngine>(null);
  const [{ view, events, isReady, error }, setState] = useState(LOADING);
  const [scenario, setScenario] = useState<ScenarioId>(FIRST);
  const steps = useMemo(() => narrate(events), [events]);

  useEffect(() => {
    const demo = new DemoEngine();
    engine.current = demo;
    demo.state.subscribe(setState);
    demo.load(SCENARIOS[FIRST].stage);
    return () => demo.stop();
  }, []);

  const load = (id: ScenarioId) => {
    setScenario(id);
    engine.current?.load(SCENARIOS[id].stage);
  };
  const isBroken = steps.length > 0;
  const press = () => {
    if (isBroken) load(scenario);
    else if (isReady) engine.current?.inject(SCENARIOS[scenario].fault);
  };
  return (
    <section className="demo" aria-label={t.title}>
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
        <p>
          {t.scenarios[scenario].text} <a href={`#course=${SCENARIOS[scenario].chapter}`}>{t.learn}</a>
        </p>
        {/* One button for both actions, so that it keeps the keyboard focus. */}
        <button
          type="button"
          className={`button ${isBroken ? '' : 'demo-break'}`}
          aria-disabled={!isReady}
          onClick={press}
        >
          {isBroken ? <UndoIcon /> : <BoltIcon />}
          {isBroken ? t.reset : t.scenarios[scenario].action}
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
          <PlayerTopology view={view} />
        )}
      </div>
      <Narration steps={steps} />
    </section>
  );
}
