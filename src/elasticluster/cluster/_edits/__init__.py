"""Keep an edit from new nodes until a setup has succeeded with it.

The stored record always has the last settings that worked, so whatever adds nodes can simply use it. A
command has its edit only in memory (``_steps/trial.py``). If the edit succeeds without reaching some node
kind, the earlier settings stay available for that kind (:mod:`.fallback`). The files that the settings name
are protected by copies (``_steps/working_files.py``).
"""
