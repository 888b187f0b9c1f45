import { defineChoiceTests } from "./check_choices.ts";

defineChoiceTests("the first script", 1);
