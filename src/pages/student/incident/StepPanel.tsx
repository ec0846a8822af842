import { whyMessages } from '../../../analysis/why/messages';
import { describePlacement } from '../../../analysis/why/sentence';
import type { Story } from '../../../incidents/incident';
import type { Step } from '../../../incidents/step';
import { clockText } from '../../../incidents/time-text';
import { useMessages, useTranslate } from '../../messages';
import { Icon } from '../../shared/ui/icons';
import { Topology } from '../topology/Topology';
import { ScoreTable } from '../why/ScoreTable';
import { incidentMessages } from './messages';
import { goTo, useAnswer, useIncident } from './session';
import '../why/why.css';

const explain = (resource: string | null) => useIncident.setState({ resource });
const ACTIONS = { selectResource: explain };

/** One scheduler input: the cluster as the DC saw it, and what was decided. */
export function StepPanel({ story: { steps, zone } }: { story: Story }) {
  const t = useMessages(incidentMessages);
  const at = useIncident(({ step }) => step);
  const resource = useIncident((session) => session.resource);
  const view = useAnswer('view', { step: at });
  const step = steps[at];
  const turn = (by: number, label: string, path: string) => (
    // A disabled button would lose the focus at either end.
    <button
      type="button"
      className="button"
      aria-label={label}
      title={label}
      aria-disabled={!steps[at + by]}
      onClick={() => goTo(at + by)}
    >
      <Icon>
        <path d={path} />
      </Icon>
    </button>
  );
  return (
    <section className="incident-panel incident-step" aria-label={t.step}>
      <div className="incident-bar">
        {turn(-1, t.previous, 'M10 3L5 8l5 5')}
        <select aria-label={t.step} title={step?.file} value={at} onChange={({ target }) => goTo(Number(target.value))}>
          {steps.map(({ file, name, time, fencing, decisions, fromText }, index) => (
            <option key={`${file} ${time}`} value={index}>
              {fromText ? name : `${index + 1}/${steps.length} · ${clockText(time, zone)} · ${name}`}
              {[...new Set([...fencing.map(() => 'Fence'), ...decisions.map(({ verb }) => verb)])].map(
                (verb) => ` · ${verb}`,
              )}
            </option>
          ))}
        </select>
        {turn(1, t.next, 'M6 3l5 5-5 5')}
      </div>
      <div className="incident-topology">
        {view && (
          <Topology view={view} level="details" actions={ACTIONS} headline={false} selectedResource={resource} />
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="incident-scroll incident-decisions" tabIndex={0} aria-label={t.decisions}>
        {resource === null ? (
          step && <Decisions step={step} resources={Object.keys(view?.resources ?? {})} />
        ) : (
          <Why step={at} resource={resource} />
        )}
      </section>
    </section>
  );
}

function Decisions({ step, resources }: { step: Step; resources: readonly string[] }) {
  const { fencing, decisions, transition, isSnapshot, fromText, sequel } = step;
  const t = useMessages(incidentMessages);
  const translate = useTranslate();
  if (fromText === 'partial') return <p>{t.undecidable}</p>;
  return (
    <>
      <div className="incident-why-head">
        <h2>{fromText ? t.freshStart : isSnapshot ? t.wouldDo : t.decisions}</h2>
        {/* A large cluster's topology has no room for every resource. */}
        <select aria-label={t.explain} value="" onChange={({ target }) => explain(target.value)}>
          <option value="">{t.explain}</option>
          {resources.map((id) => (
            <option key={id}>{id}</option>
          ))}
        </select>
      </div>
      {fencing.length + decisions.length === 0 && <p>{t.noDecisions}</p>}
      <ul>
        {fencing.map(({ node, text }) => (
          <li key={node}>
            <span className="incident-verb is-fence">Fence</span>
            <span>{translate(text)}</span>
          </li>
        ))}
        {decisions.map(({ verb, resources: [first = ''], text }) => (
          <li key={text.en}>
            <span className="incident-verb">{verb}</span>
            <span>{translate(text)}</span>
            <button type="button" className="button" aria-label={`${t.why}: ${first}`} onClick={() => explain(first)}>
              {t.why}
            </button>
          </li>
        ))}
      </ul>
      {sequel && <p>{translate(sequel)}</p>}
      {transition.length > 0 && (
        <details>
          <summary>{t.transition}</summary>
          <pre>{transition.join('\n')}</pre>
        </details>
      )}
    </>
  );
}

function Why({ step, resource }: { step: number; resource: string }) {
  const t = useMessages(incidentMessages);
  const why = useMessages(whyMessages);
  const answer = useAnswer('explain', { step, resource });
  const explanation = answer?.explanation;
  return (
    <>
      <div className="incident-why-head">
        <h2>{why.title(resource)}</h2>
        {/* biome-ignore lint/a11y/noAutofocus: the button that led here is gone */}
        <button type="button" className="button" autoFocus onClick={() => explain(null)}>
          {t.back}
        </button>
      </div>
      {answer && <p>{explanation ? describePlacement(explanation, why).sentence : t.absent(resource)}</p>}
      {explanation && <ScoreTable explanation={explanation} t={why} />}
    </>
  );
}
