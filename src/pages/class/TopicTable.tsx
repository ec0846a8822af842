import { rosterMessages } from '../../classroom/roster/messages';
import type { Row } from '../../classroom/roster/roster';
import { useMessages, useTranslate } from '../messages';
import type { ClassLab } from './checkers';

/** Each student's points for each topic of the lab. */
export function TopicTable({ topics, roster }: { topics: ClassLab['topics']; roster: readonly Row[] }) {
  const { columns, byTopic } = useMessages(rosterMessages);
  const translate = useTranslate();
  return (
    <div className="class-card">
      <table className="roll topic-table" aria-label={byTopic}>
        <thead>
          <tr>
            <th>{columns.name}</th>
            <th>{columns.points}</th>
            {topics.map(({ id, title }) => (
              <th key={id}>{translate(title)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {roster.map(
            ({ number, name, grade, submission: { verified } }) =>
              verified &&
              grade && (
                <tr key={number}>
                  <th scope="row">{name}</th>
                  <td>
                    {grade.points} / {grade.of}
                  </td>
                  {topics.map((topic) => {
                    const score = verified.topics?.find(({ id }) => id === topic.id);
                    return (
                      <td key={topic.id} className={score && score.points < score.of ? 'is-warn' : ''}>
                        {score && `${score.points} / ${score.of}`}
                      </td>
                    );
                  })}
                </tr>
              ),
          )}
        </tbody>
      </table>
    </div>
  );
}
