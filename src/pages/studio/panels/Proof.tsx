import type { Finding } from '../../../lab/prover/finding';
import { useMessages, useTranslate } from '../../messages';
import { cancelProof, prove, useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { StatusMark } from '../scenario/StatusMark';
import { Pane } from './Pane';
import { LineLink, ProblemList } from './Problems';

const COLOURS = { running: '', cancelled: '', holds: 'is-good', fails: 'is-bad' };

/** The prover's findings, failures first. */
export function Proof() {
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  const proof = useChecks((checks) => checks.proof);
  const outdated = useDraft(({ files }) => files !== proof?.files);
  if (!proof)
    return (
      <Pane name="proof">
        <p className="soft">{t.noProof}</p>
      </Pane>
    );
  const { state, findings, done, of, warnings = [], mutants } = proof;
  const failed = findings.filter(({ holds }) => !holds).length;
  const head = (
    <>
      <strong role="status" data-proof={state} className={COLOURS[state]}>
        {t.proof[state](findings.length, failed)}
      </strong>
      {state === 'running' && (
        <>
          <progress value={of > 0 ? done / of : undefined} aria-label={t.prove} />
          <button type="button" className="button" onClick={cancelProof}>
            {t.cancel}
          </button>
        </>
      )}
      {mutants && mutants.of > 0 && <span className="soft">{t.mutants(mutants.tried, mutants.of)}</span>}
      {mutants && mutants.tried < mutants.of && (
        <button type="button" className="button" onClick={() => prove({ allMutants: true })}>
          {t.allMutants}
        </button>
      )}
      {outdated && <span className="is-warn">{t.proofOutdated}</span>}
    </>
  );
  const rows = [...findings.entries()].sort(([, one], [, other]) => Number(one.holds) - Number(other.holds));
  return (
    <Pane name="proof" head={head}>
      <table className="findings">
        <thead>
          <tr>
            <th>{t.demand}</th>
            <th>{t.noticedBy}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([index, finding]) => (
            <Row key={index} finding={finding} />
          ))}
        </tbody>
      </table>
      {warnings.length > 0 && (
        <>
          <p className="is-warn">{t.proofWarnings}</p>
          {[...warnings.entries()].map(([index, { title, problems }]) => (
            <div key={index}>
              {translate(title)}
              <ProblemList problems={problems} />
            </div>
          ))}
        </>
      )}
    </Pane>
  );
}

function Row({ finding }: { finding: Finding }) {
  const { kind, holds, title, step, goals, problems } = finding;
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  return (
    <tr data-holds={holds}>
      <td>
        <StatusMark status={holds ? 'good' : 'bad'} label={holds ? t.holds : t.fails} /> {translate(title)}
        {step && (
          <p>
            {holds && <LineLink at={step} />} <code>{step.command.split('\n')[0]}</code>
          </p>
        )}
        {problems.length > 0 && <ProblemList problems={problems} />}
      </td>
      <td>{kind === 'omission' && !holds ? <span className="is-bad">{t.nobody}</span> : goals?.join(', ')}</td>
    </tr>
  );
}
