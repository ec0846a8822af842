import * as z from 'zod/mini';
import type { Language } from '../../text/translated';
import { labSchema } from './schema';
import { meanings } from './schema-fields';

/** The JSON Schema of `lab.yaml` for editors, with a description of each field. */
export function labJsonSchema(language: Language): z.core.JSONSchema.BaseSchema {
  return z.toJSONSchema(labSchema, {
    target: 'draft-7',
    override: ({ zodSchema, jsonSchema }) => {
      const meaning = meanings.get(zodSchema);
      // A lab in one language has a plain text in place of both.
      if (jsonSchema.properties?.ko) Object.assign(jsonSchema, { type: ['object', 'string'] });
      if (meaning) jsonSchema.description = meaning[language];
    },
  });
}
