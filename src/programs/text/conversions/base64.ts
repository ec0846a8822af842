import { base64Encoding } from './base-encoding';
import { encoder } from './encoder';

export const base64 = encoder(base64Encoding);
