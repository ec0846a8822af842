import type { SheetFacts } from '../../engine/class/sheet';
import { groupBy } from '../../kernel/group';
import { versionsText } from '../../kernel/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import { useMessages } from '../messages';
import { parseBlocks } from '../shared/markdown/blocks';
import { useSettings } from '../shared/state/settings';
import { GoalText } from '../shared/ui/GoalText';
import { classMessages } from './messages';
import './printed-sheets.css';

export interface Printout {
  readonly sheets: readonly SheetFacts[];
  /** With hidden goals, hints and solutions. */
  readonly withKey: boolean;
  /** The tool set that students are to use, if the lab or the instructor has named one. */
  readonly tools?: ToolSetName;
}

/** A lab on paper; each name begins a new page. */
export function Sheets({ sheets, withKey, tools, close }: Printout & { close: () => void }) {
  const words = useMessages(classMessages);
  return (
    <main className="printout">
      <div className="top-bar">
        <button type="button" className="button primary" ref={(button) => button?.focus()} onClick={() => print()}>
          {words.printIt}
        </button>
        <button type="button" className="button" onClick={close}>
          {words.back}
        </button>
      </div>
      {sheets.map((sheet) => (
        <Sheet key={sheet.name} sheet={sheet} withKey={withKey} tools={tools} />
      ))}
    </main>
  );
}

function Sheet({ sheet, withKey, tools }: { sheet: SheetFacts } & Omit<Printout, 'sheets'>) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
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
        <span>{words.date}:</span>
      </header>
      {tools && <p>{`${words.columns.tools}: ${versionsText(tools)}`}</p>}
      {sheet.minutes !== null && <p>{words.minutes(sheet.minutes)}</p>}
      {sheet.isExample && <p>{words.example}</p>}
      {[...parseBlocks(sheet.text[language]).entries()].map(([at, block]) => {
        if (block.kind === 'command')
          return [...groupBy(block.commands, ({ text }) => text)].map(([text, commands]) => (
            <pre key={`${at} ${text}`}>
              <b>{commands.map(({ machine }) => machine).join(', ')}</b>
              {text}
            </pre>
          ));
        // biome-ignore lint/security/noDangerouslySetInnerHtml: markdown-it escapes raw HTML (html: false)
        return <div key={at} dangerouslySetInnerHTML={{ __html: block.html }} />;
      })}
      <h2>{words.goals}</h2>
      <ol className="paper-goals">
        {sheet.goals.map(({ id, text, hidden, level, weight, question, hints }) => (
          <li key={id}>
            <GoalText text={hidden && !withKey ? words.hidden : text[language]} />{' '}
            <small>
              ({words.worth(weight)}
              {level === 'extended' && `, ${words.extended}`})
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
        sheet.solutions.map(({ file, steps }) => (
          <section key={file}>
            <h2>
              {words.solution} ({file})
            </h2>
            <pre>
              {steps.map(
                ({ machine, user, command }) =>
                  `${user === 'root' ? `${machine}#` : `${user}@${machine}$`} ${command}\n`,
              )}
            </pre>
          </section>
        ))}
    </article>
  );
}
