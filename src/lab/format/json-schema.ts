import * as z from 'zod/mini';
import type { Language } from '../../text/translated';
import { labSchema } from './schema';
import { meanings } from './schema-fields';

export const labJsonSchema = (language: Language) => jsonSchemaOf(labSchema, language);

/** A JSON Schema for editors, with a description of each field. */
export function jsonSchemaOf(schema: z.ZodMiniType, language: Language): z.core.JSONSchema.BaseSchema {
  return z.toJSONSchema(schema, {
    target: 'draft-7',
    override: ({ zodSchema, jsonSchema }) => {
      const meaning = meanings.get(zodSchema);
      // A lab in one language has a plain text in place of both.
      if (jsonSchema.properties?.ko) Object.assign(jsonSchema, { type: ['object', 'string'] });
      if (meaning) jsonSchema.description = meaning[language];
    },
  });
}
