module lab

// As old as in the editions of 2021 to 2024: the probe must compile at this version of the language.
go 1.15
