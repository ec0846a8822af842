import { useEffect, useState } from 'react';
import { isStillDown, untestedRows } from '../../../authoring/scenario/edit';
import { HEADLINES } from '../../../authoring/scenario/messages';
import type { Comparison, ProofProgress, Scenario, ScenarioProof } from '../../../authoring/scenario/model';
import { useMessages, useTranslate } from '../../messages';
import { errorText } from '../../shared/error-text';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import { startProof } from '../shortcuts';
import { HandOutLinks } from './HandOutLinks';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { StatusMark } from './StatusMark';
import { runInWorker } from './scenario-worker';
import { type ScenarioSteps, titleOf } from './steps';
import type { ComparisonState } from './use-comparison';
import { Waiting } from './Waiting';
import { editedFiles } from './written-files';

interface Props {
  readonly steps: ScenarioSteps;
  /** The scenario with its tests, once the clusters are compared. */
  readonly complete?: Scenario;
  readonly comparing: ComparisonState;
}

export function HandOutStep({ steps, complete, comparing }: Props) {
  const t = useMessages(scenarioMessages);
  const language = useSettings((settings) => settings.language);
  const files = useDraft((draft) => draft.files);

  if (!titleOf(steps, language)) return <Screen title={t.noTitle} />;
  if (comparing.error) return <Screen title={t.notCompared}>{comparing.error}</Screen>;
  if (!complete || !comparing.comparison)
    return (
      <Screen title={t.proving}>
        <Waiting text={t.comparing} progress={comparing.progress} />
      </Screen>
    );

  // The steps' proof knows nothing of such edits. A reworded text changes no grade.
  const isEdited = editedFiles(steps.written, files).some((name) => !name.endsWith('.md'));
  return isEdited ? <EditedLab /> : <ProvedLab scenario={complete} comparison={comparing.comparison} />;
}

function EditedLab() {
  const t = useMessages(scenarioMessages);

  const prove = () => {
    useDraft.setState({ view: 'files' });
    void startProof();
  };

  return (
    <Screen title={t.editedLab}>
      <p>
        <button type="button" className="button primary large" onClick={prove}>
          {t.proveInFiles}
        </button>
      </p>
    </Screen>
  );
}

function ProvedLab({ scenario, comparison }: { scenario: Scenario; comparison: Comparison }) {
  const t = useMessages(scenarioMessages);
  const [progress, setProgress] = useState<ProofProgress>();
  const [final, setFinal] = useState<ScenarioProof>();
  const [error, setError] = useState<string>();

  useEffect(
    () =>
      runInWorker(
        async (calls) => setFinal(await calls.proveScenario(scenario, setProgress)),
        (failure) => setError(errorText(failure)),
      ),
    [scenario],
  );

  const proof = final ?? progress?.proof;
  if (error) return <Screen title={t.notProved}>{error}</Screen>;

  return (
    <Screen title={proof ? (proof.holds ? t.proved : t.notProved) : t.proving}>
      <div className={styles.proof} data-verdict={final && (final.holds ? 'holds' : 'fails')}>
        {proof && <Findings proof={proof} isFinal={final !== undefined} />}
        <Omissions scenario={scenario} comparison={comparison} />
        {!final && <Waiting text={proof ? t.varying : t.grading} progress={progress} />}
      </div>
      {proof && <HandOutLinks isProved={proof.holds} />}
    </Screen>
  );
}

/** What the author might take for proved, although it isn't. */
function Omissions({ scenario, comparison: { rows } }: { scenario: Scenario; comparison: Comparison }) {
  const t = useMessages(scenarioMessages);
  const translate = useTranslate();

  const notes = [
    ...(isStillDown(rows) ? [translate(HEADLINES.stillDown)] : []),
    ...untestedRows(scenario, rows).map(({ name }) => t.untested(translate(name))),
  ];
  if (notes.length === 0) return null;

  return (
    <ul>
      {[...new Set(notes)].map((note) => (
        <li key={note} className={styles.finding}>
          {note}
        </li>
      ))}
    </ul>
  );
}

function Findings({ proof, isFinal }: { proof: ScenarioProof; isFinal: boolean }) {
  const t = useMessages(scenarioMessages);
  const translate = useTranslate();
  const { startFails, repairPasses, failures, loose, tried } = proof;

  return (
    <ul>
      {startFails !== undefined && (
        <>
          <li>
            <StatusMark status={startFails ? 'good' : 'bad'} /> {startFails ? t.startFails : t.startPasses}
          </li>
          <li>
            <StatusMark status={repairPasses ? 'good' : 'bad'} /> {repairPasses ? t.repairPasses : t.repairFails}
          </li>
        </>
      )}
      {failures.map((failure) => (
        <li key={failure.en} className={styles.finding}>
          {translate(failure)}
        </li>
      ))}
      {isFinal && tried > 0 && loose.length === 0 && (
        <li>
          <StatusMark status="good" /> {t.noLooseLine(tried)}
        </li>
      )}
      {loose.map(({ line, instead }) => (
        <li key={`${line} ${instead}`} className={styles.finding} data-loose>
          {instead ? t.passesInstead : t.passesWithout} <code>{instead ?? line}</code>
        </li>
      ))}
    </ul>
  );
}
