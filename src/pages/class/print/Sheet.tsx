import type { SatPaper } from '../../../classroom/sittings/protocol';
import type { SheetFacts } from '../../../engine/class/sheet';
import { versionsText } from '../../../kernel/tool-set';
import type { ToolSetName } from '../../../world/tool-set';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { GoalText } from '../../shared/ui/GoalText';
import { classMessages } from '../messages';
import { PaperText } from './PaperText';
import { SittingTime } from './SittingTime';

interface Props {
  readonly sheet: SheetFacts;
  /** With answers, hidden goals, hints and solutions. */
  readonly withKey: boolean;
  /** The tool set that students are to use, if the lab or the instructor has named one. */
  readonly tools?: ToolSetName;
  readonly sat?: SatPaper;
}

/** A lab on paper. */
export function Sheet({ sheet, withKey, tools, sat }: Props) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const hasSolution = sheet.solutions.length > 0 || sheet.answers.some(({ solution }) => solution.length > 0);
  return (
    <article className="paper prose">
      <header>
        <b>
          {sheet.title[language]}
          {withKey && ` · ${words.key}`}
        </b>
        <span>
          {words.columns.name}: {sheet.name}
        </span>
        <span>
          {words.date}: {sat && new Date(sat.sitting.startedAt).toLocaleDateString(language)}
        </span>
      </header>
      {tools && <p>{`${words.columns.tools}: ${versionsText(tools)}`}</p>}
      {sat ? <SittingTime {...sat} /> : sheet.minutes !== null && <p>{words.minutes(sheet.minutes)}</p>}
      {sheet.isExample && <p>{words.example}</p>}
      {sheet.isExampleDraw && <p>{words.exampleDraw}</p>}
      <PaperText text={sheet.text[language]} withKey={withKey} />
      <h2>{words.goals}</h2>
      <ol className="paper-goals" data-drawn={sheet.answers.length > 0}>
        {sheet.goals.map(({ id, text, hidden, isOptional, weight, question, hints }) => (
          <li key={id}>
            <GoalText text={hidden && !withKey ? words.hidden : text[language]} />{' '}
            <small>
              ({words.worth(weight)}
              {isOptional && `, ${words.extended}`})
            </small>
            {question && (
              <p className="paper-answer">{question.choices.map((choice) => `○ ${choice}`).join('\u2003')}</p>
            )}
            {withKey && (
              <ul>
                {[...new Set(hints.map((hint) => hint[language]))].map((hint) => (
                  <li key={hint}>
                    <GoalText text={hint} />
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ol>
      {withKey &&
        sheet.answers.map(({ title, explanation, solution, isFault }) => (
          <section key={title.en}>
            <h2>
              {isFault && `${words.plantedFault}: `}
              <GoalText text={title[language]} />
            </h2>
            <PaperText text={explanation[language]} withKey />
            {sheet.solutions.length === 0 && solution.length > 0 && <Commands steps={solution} />}
          </section>
        ))}
      {withKey &&
        sheet.solutions.map(({ file, steps }) => (
          <section key={file}>
            <h2>
              {words.solution} ({file})
            </h2>
            <Commands steps={steps} />
          </section>
        ))}
      {withKey && !hasSolution && <p>{words.noSolution}</p>}
    </article>
  );
}

function Commands({ steps }: { steps: readonly { machine: string; user?: string; command: string }[] }) {
  return (
    <pre>
      {steps.map(
        ({ machine, user = 'root', command }) =>
          `${user === 'root' ? `${machine}#` : `${user}@${machine}$`} ${command}\n`,
      )}
    </pre>
  );
}
