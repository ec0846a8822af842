import { useMemo, useState } from 'react';
import { crmCommand, crmSentence } from '../../../analysis/crm-advice';
import { type WhyMessages, whyMessages } from '../../../analysis/why/messages';
import { describePlacement, failCountText, failureText, type Remedy, shortNode } from '../../../analysis/why/sentence';
import type { Decision, ResourceAnswer } from '../../../engine/protocol';
import type { ConstraintView, ResourceExplanation } from '../../../pacemaker/explain/index';
import { useMessages } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { sessionActions, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { entryText } from '../timeline/entry-text';
import { timelineMessages } from '../timeline/messages';
import { topologyMessages } from '../topology/messages';
import { ResourceMark } from '../topology/ResourceMark';
import { Causes } from './Causes';
import { ScoreTable } from './ScoreTable';
import { useWhy } from './use-why';
import './why.css';
import { entryOf } from '../../../kernel/records';

const selectResource = (resource: string) => sessionActions.select({ kind: 'resource', resource });

/** Closes the panel and returns focus to the resource that opened it. */
function closePanel(resource: string): void {
  sessionActions.select(null);
  document.querySelector<HTMLElement>(`[data-resource="${CSS.escape(resource)}"]`)?.focus();
}

/** Explains a resource's placement: a summary, a suggested fix, scores, constraints, failures and recent decisions. */
export default function WhyPanel({ resource }: { resource: string }) {
  const core = useMessages();
  const states = useMessages(topologyMessages).resource.state;
  const t = useMessages(whyMessages);
  const answer = useWhy(resource);
  const view = useSession((session) => entryOf(session.view.resources, resource));
  const state = view?.places[0]?.state ?? view?.idle;
  return (
    <aside
      className="why"
      aria-label={t.title(resource)}
      onKeyDown={(event) => event.key === 'Escape' && closePanel(resource)}
    >
      <header>
        {state && <ResourceMark state={state} label={states[state]} />}
        <h2>{resource}</h2>
        <span className="why-agent">{view?.agent}</span>
        <button type="button" className="icon-button" aria-label={core.app.close} onClick={() => closePanel(resource)}>
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 4l8 8M12 4l-8 8" />
          </svg>
        </button>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="why-body" tabIndex={0} aria-label={t.title(resource)}>
        {answer === undefined && <p className="why-none">{t.loading}</p>}
        {answer === null && <p className="why-none">{t.gone(resource)}</p>}
        {answer && <ExplanationBody answer={answer} t={t} />}
      </section>
    </aside>
  );
}

function ExplanationBody({ answer, t }: { answer: ResourceAnswer; t: WhyMessages }) {
  const { explanation, causes, decisions } = answer;
  const { sentence, remedy } = useMemo(() => describePlacement(explanation, t), [explanation, t]);
  // General advice, such as disabling fencing, may go against a lab's goals. Those have hints of their own.
  const hasGoals = useSession(({ view }) => Boolean(view.lab?.goals.length));
  return (
    <>
      <p className="why-sentence" aria-live="polite">
        {sentence}
      </p>
      <Causes causes={causes} title={t.causes} />
      {remedy && !hasGoals && !causes.some(({ fix }) => fix) && <SuggestedFix remedy={remedy} t={t} />}
      <ScoreTable explanation={explanation} t={t} />
      <RelatedResources explanation={explanation} t={t} />
      <Constraints explanation={explanation} t={t} />
      <Failures explanation={explanation} t={t} />
      <Decisions decisions={decisions} t={t} />
    </>
  );
}

/** Renders text between backticks as code. */
function WithCode({ text }: { text: string }) {
  return text.split('`').map((part, index) => {
    const key = `${index} ${part}`;
    return index % 2 === 1 ? <code key={key}>{part}</code> : <span key={key}>{part}</span>;
  });
}

/** The machine to type suggested commands on: the active one if it is a cluster member, or else any member. */
function useMachine(): string {
  return useSession(({ activeMachine, view }) => {
    if (entryOf(view.machines, activeMachine)?.cluster) return activeMachine;
    return Object.values(view.machines).find(({ cluster }) => cluster)?.name ?? activeMachine;
  });
}

function SuggestedFix({ remedy, t }: { remedy: Remedy; t: WhyMessages }) {
  const machine = useMachine();
  const usesCrm = useSession(({ view }) => view.usesCrm);
  return (
    <div className="why-todo">
      <h3>{t.todo}</h3>
      <p>
        <WithCode text={usesCrm ? crmSentence(remedy.text) : remedy.text} />{' '}
        {remedy.look !== null && (
          <button type="button" className="quiet-button" onClick={() => selectResource(remedy.look as string)}>
            {t.remedy.look(remedy.look)}
          </button>
        )}
      </p>
      {remedy.command !== null && (
        <CommandLine machine={machine} text={usesCrm ? crmCommand(remedy.command) : remedy.command} />
      )}
    </div>
  );
}

/** Links to the resource's parents or, if it has none, to its members. */
function RelatedResources({ explanation, t }: { explanation: ResourceExplanation; t: WhyMessages }) {
  const { parents, parts } = explanation;
  const isClone = explanation.variant === 'clone';
  if (parents.length === 0 && (parts.length === 0 || isClone)) return null;
  return (
    <p className="why-family">
      {parents.length > 0 ? t.partOf : t.parts}
      {(parents.length > 0 ? parents : parts).map((id) => (
        <button type="button" className="quiet-button" key={id} onClick={() => selectResource(id)}>
          {id}
        </button>
      ))}
    </p>
  );
}

function constraintText(constraint: ConstraintView, t: WhyMessages): string {
  const { constraint: text } = t;
  switch (constraint.kind) {
    case 'location': {
      const { resource, node, score, rule, promotedOnly } = constraint;
      const description =
        node === null
          ? text.rule(resource, rule ?? '', score)
          : score === '-INFINITY'
            ? text.never(resource, shortNode(node))
            : /^\+?INFINITY$/.test(score)
              ? text.must(resource, shortNode(node))
              : (score.startsWith('-') ? text.avoids : text.prefers)(resource, shortNode(node), score);
      return promotedOnly ? `${description}, ${text.promoted}` : description;
    }
    case 'colocation': {
      const name = (id: string, role: string | null) => (role === null ? id : `${id} (${role})`);
      const [own, other] = [name(constraint.resource, constraint.role), name(constraint.other, constraint.otherRole)];
      if (/^\+?INFINITY$/.test(constraint.score)) return text.together(own, other);
      return constraint.score === '-INFINITY' ? text.apart(own, other) : text.rather(own, other, constraint.score);
    }
    case 'order': {
      const description = text.order(
        text.action(constraint.firstAction, constraint.first),
        text.action(constraint.thenAction, constraint.then),
      );
      return constraint.optional ? `${description} (${text.optional})` : description;
    }
    case 'ticket':
      return text.ticket(constraint.ticket, constraint.granted);
    case 'set':
      return text.set(constraint.of, constraint.sets.map((set) => set.join(' ')).join(' | '));
  }
}

function Constraints({ explanation, t }: { explanation: ResourceExplanation; t: WhyMessages }) {
  const { constraints, id, scores } = explanation;
  return (
    <>
      <h3>{t.constraints}</h3>
      {constraints.length === 0 ? (
        <p className="why-none">
          {t.noConstraints} <code>{`pcs constraint location ${id} prefers ${scores[0]?.node ?? 'node1'}=50`}</code>
        </p>
      ) : (
        <ul className="why-list">
          {constraints.map((constraint) => (
            <li key={`${constraint.id} ${constraint.kind === 'location' ? constraint.rule : ''}`}>
              {constraintText(constraint, t)} <code>{constraint.id}</code>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Failures({ explanation, t }: { explanation: ResourceExplanation; t: WhyMessages }) {
  const { failures, failCounts } = explanation;
  const epoch = useSession((session) => session.view.clock.epoch);
  return (
    <>
      <h3>{t.failures}</h3>
      {failures.length === 0 && failCounts.length === 0 && <p className="why-none">{t.noFailures}</p>}
      <ul className="why-list">
        {failCounts.map(({ node, count, threshold }) => (
          <li key={node} className="is-bad">
            {t.failCount(shortNode(node), failCountText(count, threshold, t))}
          </li>
        ))}
        {failures.map((failure) => (
          <li key={`${failure.node} ${failure.operation} ${failure.time}`}>
            {failure.time > 0 && <time>{clockText(epoch, failure.time * 1000 - epoch).time}</time>}{' '}
            {t.failure(failure.operation, shortNode(failure.node), failureText(failure, t))}
          </li>
        ))}
      </ul>
    </>
  );
}

function Decisions({ decisions, t }: { decisions: readonly Decision[]; t: WhyMessages }) {
  const epoch = useSession((session) => session.view.clock.epoch);
  const language = useSettings((settings) => settings.language);
  const timeline = useMessages(timelineMessages);
  const [open, setOpen] = useState<number | null>(null);
  return (
    <>
      <h3>{t.decisions}</h3>
      {decisions.length === 0 && <p className="why-none">{t.noDecisions}</p>}
      <ol className="why-list">
        {decisions.map(({ entry, causes }) => (
          <li key={entry.id}>
            <time>{clockText(epoch, entry.time).time}</time>{' '}
            {entry.kind === 'pacemaker.transition' ? '' : `${entry.machine ?? ''} `}
            {entryText(entry, language)}
            {causes.length > 0 && (
              <button
                type="button"
                className="quiet-button"
                aria-expanded={open === entry.id}
                onClick={() => setOpen(open === entry.id ? null : entry.id)}
              >
                {timeline.why}
              </button>
            )}
            {open === entry.id && (
              <ol className="event-causes">
                {causes.map((cause) => (
                  <li key={cause.id}>
                    <span className="event-because">{timeline.because}</span> {clockText(epoch, cause.time).time}{' '}
                    {cause.machine ?? ''} {entryText(cause, language)}
                  </li>
                ))}
              </ol>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}
