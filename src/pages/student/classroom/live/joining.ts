import type { Member } from '../../../../classroom/live/protocol';
import { handOverTo } from '../../learner-data/hand-over';
import { navigate } from '../../pages';
import { enterClassroom } from '../classroom';
import { forgetName, useName } from '../name';
import { noteExams } from '../sittings/exams';
import { browserId } from './browser-id';
import { captureSoon } from './capturing';
import { serverFor, setMembership, useLive } from './membership';
import { recordOf } from './record';
import { fetchCourse } from './reporting';

/** Makes this browser a student's, with the class's course and their work so far. Rejects with ClassError. */
export async function enterClass(student: Member, invitation: string): Promise<void> {
  const member = { ...student, invitation, course: 0 };
  await handOverTo(member.name);
  setMembership(member);
  enterClassroom();
  try {
    const { course, record, exams } = await serverFor(member).report({ browser: browserId() });
    noteExams(member, exams, performance.now());
    await fetchCourse(member, course);
    await recordOf(member).receiver.receive(record);
  } finally {
    // Reporting catches up after a failure.
    useLive.setState({ invitation: null, isWorkPacked: false });
    captureSoon();
    navigate('#home');
  }
}

export function leaveClass(): void {
  setMembership(null);
  forgetName();
}

/** The server takes results only under the name that joined, whatever a link or a file says later. */
export function keepName(): void {
  const restore = () => {
    const [{ member }, { name, id }] = [useLive.getState(), useName.getState()];
    if (member && (member.name !== name || member.id !== id)) useName.setState({ name: member.name, id: member.id });
  };
  useLive.subscribe(restore);
  useName.subscribe(restore);
  restore();
}
