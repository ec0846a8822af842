import { act, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { recordEdition } from '../course/progress';
import { WholeCourseCard } from './WholeCourseCard';

test('the card opens the chosen edition', () => {
  render(<WholeCourseCard about="student" />);
  const target = () => screen.getByRole('link').getAttribute('href');
  expect(target()).toBe('#lab=whole-course');

  act(() => recordEdition(2025));
  expect(target()).toBe('#lab=whole-course-2025');
});
