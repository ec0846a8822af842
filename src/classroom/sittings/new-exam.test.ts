import { expect, test } from 'vitest';
import { EXAM_MINUTES } from '../../drills/tasks/code';
import { examSkillsOf } from '../../drills/tasks/draw-exam';
import { paperOfStudent } from '../../drills/tasks/exam-set';
import { readTaskKey } from '../../drills/tasks/key';
import { builtInKinds } from '../../drills/tasks/library';
import { isTooShort, secretExam } from './new-exam';

const KEYS = { id: 'quiz', seed: 1, secret: '0'.repeat(32) };

test.each(examSkillsOf(builtInKinds()))(
  'the shortest exam on %s asks for that skill, or is called too short',
  (skill) => {
    const choice = { minutes: EXAM_MINUTES.least, skills: [skill] };
    const { tasks = [], fault } = readTaskKey(paperOfStudent(secretExam(KEYS, choice), 1)) ?? {};

    expect(fault).toBeDefined();
    expect(tasks.some((task) => task.skill === skill)).toBe(!isTooShort(KEYS, choice));
  },
);
