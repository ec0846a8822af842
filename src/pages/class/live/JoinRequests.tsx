import { stateOf } from '../../../classroom/live/attention';
import type { JoinRequest, LiveStudent } from '../../../classroom/live/protocol';
import { useMessages } from '../../messages';
import { decide } from './actions';
import { monitorMessages } from './messages';

/** Students who have given a name that is already in the class. */
export function JoinRequests({
  requests,
  students,
}: {
  requests: readonly JoinRequest[];
  students: readonly LiveStudent[];
}) {
  const words = useMessages(monitorMessages).requests;
  if (requests.length === 0) return null;
  return (
    <section className="class-card join-requests" aria-label={words.title}>
      <p role="status">
        <b>{words.title}</b> {words.about}
      </p>
      <ul>
        {requests.map(({ id, name, number, candidates }) => {
          const matches = students.filter((student) => candidates.includes(student.id));
          return (
            <li key={id}>
              <span>
                <b>{name}</b> · {words.number(number)}{' '}
                {matches.some((student) => stateOf(student) !== 'offline') && (
                  <span className="is-warn">{words.online}</span>
                )}
              </span>
              {matches.map((student) => (
                <button
                  key={student.id}
                  type="button"
                  className="button primary"
                  onClick={() => decide(id, { student: student.id })}
                >
                  {student.name === name ? words.approve : words.approveAs(student.name)}
                </button>
              ))}
              <button type="button" className="button" onClick={() => decide(id, 'new')}>
                {words.add}
              </button>
              <button type="button" className="button" onClick={() => decide(id, 'declined')}>
                {words.decline}
              </button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
