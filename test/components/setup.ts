import '@testing-library/jest-dom/vitest';
import { cleanup, configure } from '@testing-library/react';
import { afterEach } from 'vitest';

// A lazy component is compiled while its test waits, which takes seconds on a busy machine.
configure({ asyncUtilTimeout: 20_000 });

afterEach(cleanup);
