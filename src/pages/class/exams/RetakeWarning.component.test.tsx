import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { LoggedChange } from '../../../classroom/sittings/changes';
import type { Examinee } from '../../../classroom/sittings/examinees';
import type { Sitting } from '../../../classroom/sittings/sitting';
import { RetakeWarning } from './RetakeWarning';

function examinee(name: string, count: number): Examinee {
  const sittings = Array.from({ length: count }, (_, at) => ({ number: at + 1 }) as Sitting);
  return { id: name, name, hasJoined: true, sittings };
}

function allowance(student: string): LoggedChange {
  return { id: student, lab: 'midterm', at: 0, action: { kind: 'allow-sitting', student, number: 2 } };
}

test('collecting names only those whose allowed sitting has not begun', () => {
  const examinees = [examinee('Waiting', 1), examinee('Begun', 2), examinee('Other', 1)];
  const { container } = render(<RetakeWarning changes={['Waiting', 'Begun'].map(allowance)} examinees={examinees} />);

  expect(container).toHaveTextContent('but not begun: Waiting. ');
});
