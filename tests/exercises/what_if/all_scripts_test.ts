import { defineChoiceTests } from "./check_choices.ts";

defineChoiceTests("every script", Infinity);
