/** The part of CPython's C API that the host uses: https://docs.python.org/3.14/c-api/. */

/** An address in Python's memory. Python never holds a value of JavaScript. */
export type Pointer = number;

const FUNCTIONS = [
  "malloc",
  "free",
  "Py_DecRef",
  "PyBytes_AsString",
  "PyBytes_FromStringAndSize",
  "PyBytes_Size",
  "PyCFunction_NewEx",
  "PyDict_New",
  "PyDict_Next",
  "PyDict_SetItem",
  "PyErr_Clear",
  "PyErr_GetRaisedException",
  "PyErr_SetObject",
  "PyErr_SetRaisedException",
  "PyEval_GetFrame",
  "PyFloat_AsDouble",
  "PyFloat_FromDouble",
  "PyFrame_GetBack",
  "PyFrame_GetLineNumber",
  "PyImport_AddModule",
  "PyList_GetItem",
  "PyList_New",
  "PyList_SetItem",
  "PyList_Size",
  "PyLong_AsDouble",
  "PyLong_FromDouble",
  "PyLong_FromLong",
  "PyObject_GenericSetAttr",
  "PyObject_GetAttr",
  "PyObject_GetAttrString",
  "PyObject_VectorcallMethod",
  "PySequence_Tuple",
  "PySet_New",
  "PyTuple_GetItem",
  "PyType_GenericAlloc",
  "PyUnicode_FromKindAndData",
  "PyUnicode_InternInPlace",
] as const;

/** Exported variables. The value of each is its address. */
const VARIABLES = [
  "_PyRuntime",
  "_PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET",
  "_Py_NoneStruct",
  "_Py_TrueStruct",
  "_Py_FalseStruct",
  "PyDict_Type",
  "PyFloat_Type",
  "PyList_Type",
  "PyLong_Type",
  "PySet_Type",
  "PyTuple_Type",
  "PyUnicode_Type",
  "PyExc_MemoryError",
  "PyExc_RecursionError",
  "PyExc_TypeError",
  "PyExc_ValueError",
] as const;

/** All exports that an image keeps. */
export const C_NAMES = [...FUNCTIONS, ...VARIABLES, "memory", "__indirect_function_table"];

export type CApi =
  & Readonly<Record<(typeof FUNCTIONS)[number], (...values: number[]) => number>>
  & Readonly<Record<(typeof VARIABLES)[number], { readonly value: Pointer }>>
  & {
    readonly memory: WebAssembly.Memory;
    readonly __indirect_function_table: WebAssembly.Table;
    readonly fuel: { value: number };
  };

/**
 * Offsets in CPython's structures, in bytes. They belong to the pinned version: the tests of
 * copying data and of shared state fail if an update changes them.
 */
export const OFFSET = {
  referenceCountOfObject: 0,
  typeOfObject: 4,
  numberMethodsOfType: 48,
  hashOfType: 60,
  flagsOfType: 84,
  boolOfNumberMethods: 36,
  tagOfInt: 8,
  digitsOfInt: 12,
  lengthOfTuple: 8,
  itemsOfTuple: 16,
  lengthOfList: 8,
  itemsOfList: 12,
  maskOfSet: 16,
  tableOfSet: 20,
  lengthOfString: 8,
  stateOfString: 16,
  asciiOfString: 20,
  charactersOfString: 28,
};
